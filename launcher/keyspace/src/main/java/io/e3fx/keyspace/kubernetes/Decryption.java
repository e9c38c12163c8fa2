package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.task.Messages;

/** The result of opening a value that may be encrypted at rest. Immutable. */
public sealed interface Decryption {

    /** The object as it was before it was encrypted, or the value itself if it is not encrypted. */
    record Plain(Bytes value) implements Decryption {
        @Override
        public String toString() {
            return "Plain[" + value.size() + " bytes]";
        }
    }

    record Failed(Cause cause, EncryptedValue header) implements Decryption {
        /** Whether another configuration could open the value. */
        public boolean needsKey() {
            return cause != Cause.KMS && cause != Cause.UNKNOWN_PROVIDER;
        }

        public String describe(Messages texts) {
            return texts.get("encryption." + cause, header.provider(), header.keyName());
        }
    }

    enum Cause {
        NO_CONFIGURATION,
        /** The configuration has no key of this provider and name. */
        MISSING_KEY,
        /** It has one, but that does not open the value. */
        WRONG_KEY,
        KMS,
        UNKNOWN_PROVIDER
    }
}
