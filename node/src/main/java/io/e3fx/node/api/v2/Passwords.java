package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2User;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadFactory;

/** Hashes and verifies passwords with {@link Bcrypt}, and caches successful verifications. Thread-safe. */
final class Passwords {
    private final Bcrypt bcrypt;
    private final VerifiedPasswords verified;

    /** The checks in progress, so that concurrent requests with the same credentials share one check. */
    private final ConcurrentMap<ByteBuffer, CompletableFuture<Boolean>> inFlight = new ConcurrentHashMap<>();

    Passwords(V2Limits.Passwords limits, ThreadFactory threads) {
        bcrypt = new Bcrypt(limits.threads(), limits.maxQueued(), threads);
        verified = new VerifiedPasswords(limits.cacheSize(), new SecureRandom());
    }

    /** Hashes a non-empty password. */
    CompletableFuture<V2PasswordHash> hash(String password) {
        return bcrypt.hash(password.getBytes(UTF_8), Bcrypt.DEFAULT_COST, V2PasswordHash::new);
    }

    /** Returns whether the password has already been verified against this version of {@code auth}. */
    boolean isVerified(Auth auth, V2User user, byte[] password) {
        return verified.contains(auth, user.name(), verified.tag(user.password().text(), password));
    }

    /** Verifies the password and caches a successful result. */
    CompletableFuture<Boolean> check(Auth auth, V2User user, byte[] password) {
        return checkUnlessCached(auth, user.name(), user.password().text(), password);
    }

    /** Like {@link #check}, for a user of either API. A cached result is only used for the same {@code hash}. */
    CompletableFuture<Boolean> checkUnlessCached(Auth auth, String user, String hash, byte[] password) {
        byte[] tag = verified.tag(hash, password);
        if (verified.contains(auth, user, tag)) {
            return CompletableFuture.completedFuture(true);
        }
        ByteBuffer key = ByteBuffer.wrap(tag);
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        CompletableFuture<Boolean> other = inFlight.putIfAbsent(key, result);
        if (other != null) {
            return other;
        }
        var _ = result.whenComplete((_, _) -> inFlight.remove(key));
        var _ = bcrypt.check(password, hash).whenComplete((isCorrect, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
                return;
            }
            if (isCorrect) {
                verified.add(auth, user, tag);
            }
            result.complete(isCorrect);
        });
        return result;
    }
}
