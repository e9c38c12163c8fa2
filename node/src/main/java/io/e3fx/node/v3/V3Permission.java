package io.e3fx.node.v3;

/** A role's permission on a key range. */
public record V3Permission(Type type, KeyRange keys) {
    public enum Type {
        READ,
        WRITE,
        READWRITE;

        /** Whether this permission covers {@code wanted}. */
        boolean includes(Type wanted) {
            return this == wanted || this == READWRITE;
        }
    }
}
