package io.e3fx.node.api.http;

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
 * Hashes and checks passwords, on few threads of its own with a bounded line before them: one hash keeps a processor busy for
 * some 50 ms. The futures fail with {@link RejectedExecutionException} when the line is full. Thread-safe.
 *
 * <p>Nobody has to close it: the threads end when they have nothing to do, and keep no process from ending.
 */
public final class Bcrypt {
    /** As in etcd. */
    public static final int DEFAULT_COST = 10;

    /** The form without the quirks of old implementations; those of etcd ({@code $2a}) are checked all the same. */
    private static final String FORM = "$2b";

    /** How many bytes of a password count for bcrypt; the rest does not, in etcd, too. */
    private static final int COUNTED_BYTES = 72;

    private static final int IDLE_SECONDS = 60;

    /** Platform threads, because a hash would occupy the carrier of a virtual one. */
    public static final ThreadFactory THREADS =
            Thread.ofPlatform().name("password-", 0).daemon().factory();

    private final SecureRandom random = new SecureRandom();
    private final ThreadPoolExecutor threads;

    /**
     * Creates it; the threads start with the first password.
     *
     * @param mostThreads how many work at a time
     * @param mostWaiting how many passwords may wait for one of them
     */
    public Bcrypt(int mostThreads, int mostWaiting, ThreadFactory factory) {
        threads = new ThreadPoolExecutor(
                mostThreads,
                mostThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(mostWaiting),
                factory);
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Hashes a new password with a salt of its own.
     *
     * @param cost 4 to 31; each step doubles the time
     * @param form turns the hash into the caller's type
     */
    public <T> CompletableFuture<T> hash(byte[] password, int cost, Function<String, T> form) {
        return later(() -> form.apply(BCrypt.hashpw(counted(password), BCrypt.gensalt(FORM, cost, random))));
    }

    /** Whether that hash was made of that password. */
    public CompletableFuture<Boolean> check(byte[] password, String hash) {
        return later(() -> BCrypt.checkpw(counted(password), hash));
    }

    private <T> CompletableFuture<T> later(Supplier<T> work) {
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

    private static byte[] counted(byte[] password) {
        return password.length > COUNTED_BYTES ? Arrays.copyOf(password, COUNTED_BYTES) : password;
    }
}
