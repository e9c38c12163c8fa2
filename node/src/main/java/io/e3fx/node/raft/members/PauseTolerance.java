package io.e3fx.node.raft.members;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;

/**
 * Keeps a leader from stepping down only because its process was paused, since its followers may have been paused too.
 * If they have elected another leader, their first response deposes this one. Reads do not rely on a timely step-down.
 *
 * <p>Ratis steps down after a pause for two reasons: its pause monitor, and its check of the majority, which counts the
 * pause as the followers' silence. It has no API for either, so this class sets private fields. An instance is confined
 * to the membership thread.
 */
public final class PauseTolerance {
    private static final long FOREVER_MS = Duration.ofDays(3650).toMillis();

    private final long maxSilentTicks;
    private long silentTicks;

    /**
     * Creates an instance.
     *
     * @param maxSilentTicks for how many ticks without a majority Ratis' check stays suspended
     */
    PauseTolerance(long maxSilentTicks) {
        this.maxSilentTicks = maxSilentTicks;
    }

    /**
     * Keeps Ratis from starting its pause monitor, which also closes a server that was paused for a minute. Call it
     * before the server starts.
     */
    public static void disableMonitor(RaftServer server) {
        reference(read(server, "pauseMonitor"), "threadRef")
                .set(Thread.ofPlatform().unstarted(() -> {}));
    }

    /** Returns the time of the last change of role. Ratis skips its check while that time is recent, or lies ahead. */
    static AtomicReference<Timestamp> roleStart(RaftServer.Division division) {
        return reference(read(division, "role"), "transitionTime");
    }

    /**
     * Suspends Ratis' check until this process has run for some ticks without a majority. The suspension must precede a
     * pause, because the check may be the first thing to run after it.
     *
     * @param roleStart see {@link #roleStart}
     * @param hasMajority whether a majority of the voters has responded recently
     */
    void tick(AtomicReference<Timestamp> roleStart, boolean isReadyLeader, boolean hasMajority) {
        silentTicks = hasMajority ? 0 : silentTicks + 1;
        Timestamp start = roleStart.get();
        boolean isSuspended = start.elapsedTimeMs() < 0;
        boolean shouldSuspend = isReadyLeader && silentTicks <= maxSilentTicks;
        if (shouldSuspend != isSuspended) {
            roleStart.compareAndSet(start, start.addTimeMs(shouldSuspend ? FOREVER_MS : -FOREVER_MS));
        }
    }

    @SuppressWarnings("unchecked") // The fields are private to Ratis.
    private static <T> AtomicReference<T> reference(Object target, String name) {
        return (AtomicReference<T>) read(target, name);
    }

    private static Object read(Object target, String name) {
        try {
            Field field = target.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no field " + name, e);
        }
    }
}
