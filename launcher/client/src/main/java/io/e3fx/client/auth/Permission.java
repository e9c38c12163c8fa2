package io.e3fx.client.auth;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyRange;

/** The access that a role grants to a set of keys. Immutable. */
public record Permission(Keys keys, Access access) {

    public enum Access {
        READ,
        WRITE,
        READ_WRITE
    }

    public sealed interface Keys {

        default KeyRange range() {
            Bytes zero = Bytes.of(new byte[1]);
            return switch (this) {
                case Key(Bytes name) -> new KeyRange(name, name.concat(zero));
                case Prefix(Bytes start) -> KeyRange.withPrefix(start);
                case Range(Bytes first, Bytes end) -> new KeyRange(first.equals(zero) ? Bytes.EMPTY : first, end);
            };
        }

        /** Whether etcd stores both alike, as it does a prefix and the range of that prefix. */
        default boolean isSame(Keys other) {
            return (this instanceof Key) == (other instanceof Key) && range().equals(other.range());
        }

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
