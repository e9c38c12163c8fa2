package io.e3fx.launcher.client;

/** What a role allows with some keys. Immutable. */
public record Permission(Keys keys, Access access) {

    /** What the role may do with the keys. */
    public enum Access {
        READ,
        WRITE,
        READ_WRITE
    }

    /** Which keys. */
    public sealed interface Keys {

        /** One key. */
        record Key(Bytes name) implements Keys {}

        /** All keys with this prefix; with an empty one all keys. */
        record Prefix(Bytes start) implements Keys {}

        /**
         * The keys from one to another; only the v3 API has such permissions.
         *
         * @param end the first one behind them; empty: there is none
         */
        record Range(Bytes first, Bytes end) implements Keys {}
    }
}
