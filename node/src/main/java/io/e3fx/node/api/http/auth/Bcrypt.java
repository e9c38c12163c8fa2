package io.e3fx.node.api.http.auth;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Hashes and verifies passwords on a small dedicated pool with a bounded queue, because one hash takes about 50 ms of
 * CPU time. The futures fail with {@link RejectedExecutionException} when the queue is full. Thread-safe.
 *
 * <p>Needs no closing: the threads exit when idle and do not keep the process alive.
 */
public final class Bcrypt {
    /** etcd's default cost. */
    public static final int DEFAULT_COST = 10;

    /**
     * The bcrypt version for new hashes, which avoids the quirks of old implementations. etcd's {@code $2a} hashes can
     * still be verified.
     */
    private static final String VERSION = "$2b";

    /** bcrypt ignores password bytes beyond this length, as it does in etcd. */
    private static final int MAX_PASSWORD_BYTES = 72;

    private static final int IDLE_SECONDS = 60;

    /** Creates platform threads, because hashing on a virtual thread would occupy its carrier thread. */
    public static final ThreadFactory THREADS =
            Thread.ofPlatform().name("password-", 0).daemon().factory();

    private final SecureRandom random = new SecureRandom();
    private final ThreadPoolExecutor threads;

    /**
     * Creates the pool; threads start on demand.
     *
     * @param maxQueued the capacity of the queue
     */
    public Bcrypt(int maxThreads, int maxQueued, ThreadFactory factory) {
        threads = new ThreadPoolExecutor(
                maxThreads, maxThreads, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(maxQueued), factory);
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Hashes a password with a random salt.
     *
     * @param cost 4 to 31; each step doubles the time
     * @param convert converts the hash to the caller's type
     */
    public <T> CompletableFuture<T> hash(byte[] password, int cost, Function<String, T> convert) {
        return submit(() -> convert.apply(BCrypt.hashpw(truncated(password), BCrypt.gensalt(VERSION, cost, random))));
    }

    /** Hashes a password on this thread, with etcd's default cost. */
    public static String hashNow(byte[] password) {
        return BCrypt.hashpw(truncated(password), BCrypt.gensalt(VERSION, DEFAULT_COST));
    }

    /** Checks whether the password matches the hash. */
    public CompletableFuture<Boolean> check(byte[] password, String hash) {
        return submit(() -> BCrypt.checkpw(truncated(password), hash));
    }

    private <T> CompletableFuture<T> submit(Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            threads.execute(() -> {
                try {
                    result.complete(work.get());
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(e);
        }
        return result;
    }

    private static byte[] truncated(byte[] password) {
        return password.length > MAX_PASSWORD_BYTES ? Arrays.copyOf(password, MAX_PASSWORD_BYTES) : password;
    }
}
