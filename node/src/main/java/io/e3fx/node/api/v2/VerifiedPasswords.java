package io.e3fx.node.api.v2;

import io.e3fx.node.v2.Auth;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Caches successful password checks, so that not every request needs bcrypt. A cache entry is one HMAC over both the
 * password and the stored bcrypt hash, so it stops matching when the password changes. Each process has its own HMAC
 * key, so an entry is useless elsewhere. Any change to users or roles clears the cache. Thread-safe.
 */
final class VerifiedPasswords {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int KEY_BYTES = 32;

    private final SecretKeySpec key;

    /** The HMACs from {@link #tag} by user name, least recently used first. Guarded by this. */
    private final Map<String, byte[]> tags;

    /**
     * The auth state for which the cached HMACs are valid. Compared by identity, since every change creates a new
     * object. Guarded by this.
     */
    private Auth auth = Auth.UNTOUCHED;

    VerifiedPasswords(int maxUsers, SecureRandom random) {
        byte[] keyBytes = new byte[KEY_BYTES];
        random.nextBytes(keyBytes);
        key = new SecretKeySpec(keyBytes, ALGORITHM);
        tags = new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, byte[]> eldest) {
                return size() > maxUsers;
            }
        };
    }

    /** Returns the HMAC of the stored hash and the presented password. */
    byte[] tag(String hash, byte[] password) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            // The hash has a fixed length, so hash and password can be concatenated without a separator.
            mac.update(hash.getBytes(StandardCharsets.US_ASCII));
            return mac.doFinal(password);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available", e);
        }
    }

    /** Returns whether the password's HMAC is cached. Clears the cache first if the auth state has changed. */
    @SuppressWarnings("ReferenceEquality")
    synchronized boolean contains(Auth current, String user, byte[] tag) {
        if (auth != current) {
            auth = current;
            tags.clear();
        }
        byte[] known = tags.get(user);
        return known != null && MessageDigest.isEqual(known, tag);
    }

    /** Caches the HMAC of a verified password, unless the auth state has changed since the verification began. */
    @SuppressWarnings("ReferenceEquality")
    synchronized void add(Auth checkedAuth, String user, byte[] tag) {
        if (auth == checkedAuth) {
            tags.put(user, tag);
        }
    }
}
