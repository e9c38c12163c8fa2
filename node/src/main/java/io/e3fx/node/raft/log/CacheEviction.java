package io.e3fx.node.raft.log;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * Prevents a deadlock on closing the log (RATIS-2719). Ratis joins the thread that evicts cached segments while it holds
 * the log's write lock, for which that thread may be waiting. The thread is private, so this class uses reflection.
 */
public final class CacheEviction {
    private CacheEviction() {}

    /** Ends the eviction thread and waits for it. Call it without the log's lock, before Ratis is closed. */
    public static void stop(RaftLog log) {
        try {
            Field eviction = log.getClass().getDeclaredField("cacheEviction");
            eviction.setAccessible(true);
            ((AwaitToRun) eviction.get(log)).close();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no cache eviction thread", e);
        }
    }
}
