package io.e3fx.client;

/** etcd's key-value APIs. Each has its own store. */
public enum ApiVersion {
    V2("v2"),
    V3("v3");

    private final String text;

    ApiVersion(String text) {
        this.text = text;
    }

    public ApiVersion other() {
        return this == V2 ? V3 : V2;
    }

    @Override
    public String toString() {
        return text;
    }
}
