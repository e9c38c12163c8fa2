package io.e3fx.files;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The digests that every Java runtime has. */
public final class Digests {

    private Digests() {}

    public static MessageDigest sha256() {
        return required("SHA-256");
    }

    /** Creates a SHA-1 digest. etcd derives member and cluster IDs with this algorithm. */
    public static MessageDigest sha1() {
        return required("SHA-1");
    }

    private static MessageDigest required(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
