package io.e3fx.node.stats;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records one request or stream for {@link ClientStats}. The statistics are kept per user, but the user is not yet
 * known when the call starts. So the counts are buffered until {@link #flush} or {@link #end}.
 *
 * <p>Only {@link #authenticated} may be called concurrently with other methods.
 */
public final class RecordedCall {
    private final ClientStats stats;
    private final ClientStats.Origin origin;
    private final long startNanos = System.nanoTime();
    private volatile String user = "";
    private @Nullable Watches watches;

    String method;
    Supplier<RecordedKeys> keys = () -> RecordedKeys.NONE;
    int requests;
    long receivedBytes;
    long sentBytes;

    /** The call's open watches. A client with open watches is not evicted from the statistics. */
    private static final class Watches {
        final ClientActivity client;
        final Map<Long, RecordedKeys> listed = new HashMap<>(2);
        int count;

        Watches(ClientActivity client) {
            this.client = client;
        }
    }

    RecordedCall(ClientStats stats, ClientStats.Origin origin, String method) {
        this.stats = stats;
        this.origin = origin;
        this.method = method;
    }

    /** Sets the user, whose credentials must have been verified. */
    public void authenticated(String name) {
        user = name;
    }

    /**
     * Sets the call's method and keys. The keys are supplied lazily, because the statistics need them only for watches
     * and a few sampled requests.
     */
    public void describe(String name, Supplier<RecordedKeys> range) {
        method = name;
        keys = range;
    }

    public void count(int newRequests, long bytesIn, long bytesOut) {
        requests += newRequests;
        receivedBytes += bytesIn;
        sentBytes += bytesOut;
    }

    /** Records that the client has been granted a lease or has renewed it. */
    public void recordLease(long id) {
        client().addLease(id);
    }

    /** Records a watch on the keys that were last passed to {@link #describe}. */
    public void watchOpened(long id) {
        if (watches == null) {
            watches = new Watches(client());
        }
        RecordedKeys watched = keys.get();
        watches.count++;
        if (watches.client.addWatch(watched)) {
            watches.listed.put(id, watched);
        }
    }

    public void watchClosed(long id) {
        if (watches != null) {
            RecordedKeys listed = watches.listed.remove(id);
            watches.client.removeWatches(1, listed == null ? List.of() : List.of(listed));
            if (--watches.count == 0) {
                watches = null;
            }
        }
    }

    /**
     * Adds the counts so far to the client's statistics, while the stream stays open. {@code error} is empty unless a
     * request was rejected.
     */
    public void flush(String error) {
        client().add(this, stats.second(), error, ClientActivity.UNTIMED);
        requests = 0;
        receivedBytes = 0;
        sentBytes = 0;
    }

    /**
     * Adds the call's counts to the client's statistics, and removes the call's watches from them.
     *
     * @param error the name of the error status, or empty on success. Do not pass an error message, because it could
     *     reveal a value.
     * @param isStream whether the call is a stream; streams are not listed among the slowest and largest requests
     */
    public void end(String error, boolean isStream) {
        client().add(this, stats.second(), error, isStream ? ClientActivity.UNTIMED : System.nanoTime() - startNanos);
        if (watches != null) {
            watches.client.removeWatches(watches.count, watches.listed.values());
            watches = null;
        }
    }

    private ClientActivity client() {
        return watches == null ? stats.find(origin, user) : watches.client;
    }
}
