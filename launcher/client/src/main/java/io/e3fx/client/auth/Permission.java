package io.e3fx.client.auth;

import io.e3fx.client.Bytes;

/** The access that a role grants to a set of keys. Immutable. */
public record Permission(Keys keys, Access access) {

    public enum Access {
        READ,
        WRITE,
        READ_WRITE
    }

    public sealed interface Keys {

        record Key(Bytes name) implements Keys {}

        /** All keys with a prefix. An empty prefix matches every key. */
        record Prefix(Bytes start) implements Keys {}

        /**
         * A range of keys; v3 only.
         *
         * @param end the exclusive upper bound; empty if unbounded
         */
        record Range(Bytes first, Bytes end) implements Keys {}
    }
}
