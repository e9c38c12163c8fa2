package io.e3fx.node.raft.log;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;

/**
 * Deletes log segments that {@link RaftLog#purge} would retain for lagging followers. Ratis cannot change that number of
 * entries while it runs, so this class calls the protected method behind it.
 */
public final class LogPurge {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private LogPurge() {}

    /**
     * Deletes the segments that end before a durable snapshot's last entry, oldest first, and waits until they are gone.
     * That entry stays, because {@link LogRecovery} takes a log without the last applied entry for a lost one.
     */
    public static void before(long snapshotIndex, RaftLog log) throws IOException {
        try {
            Method purge = RaftLogBase.class.getDeclaredMethod("purgeImpl", long.class);
            purge.setAccessible(true);
            ((Future<?>) purge.invoke(log, snapshotIndex - 1)).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ReflectiveOperationException | ExecutionException | TimeoutException e) {
            throw new IOException("cannot purge the Raft log", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while purging the Raft log");
        }
    }
}
