package io.e3fx.kubernetes;

/** In a decoded object, the key of a field that has a value although Kubernetes has removed it. It prints as its number. */
public record RemovedField(int number) {
    @Override
    public String toString() {
        return Integer.toString(number);
    }
}
