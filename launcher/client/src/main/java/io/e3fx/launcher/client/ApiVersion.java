package io.e3fx.launcher.client;

/** etcd's APIs for keys; each has a store of its own. */
public enum ApiVersion {
    V2("v2"),
    V3("v3");

    private final String text;

    ApiVersion(String text) {
        this.text = text;
    }

    /** The other one. */
    public ApiVersion other() {
        return this == V2 ? V3 : V2;
    }

    /** The name that people use. */
    @Override
    public String toString() {
        return text;
    }
}
