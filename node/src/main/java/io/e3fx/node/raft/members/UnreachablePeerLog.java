package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.ClusterMember;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs that the handshakes with one peer fail: once for each lasting reason, then rarely, and again when they succeed.
 * Thread-safe.
 */
final class UnreachablePeerLog {
    /** Members that start or stop together miss each other for a moment, which deserves no warning. */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

    static final Duration REPEAT_INTERVAL = Duration.ofMinutes(5);

    private final Consumer<String> warn;
    private final Consumer<String> info;
    private boolean isFailing;
    private @Nullable String loggedReason;
    private String lastReason = "";
    private long lastReasonSinceNanos;
    private long nextWarningNanos;

    UnreachablePeerLog(Consumer<String> warn, Consumer<String> info) {
        this.warn = warn;
        this.info = info;
    }

    synchronized void failed(ClusterMember peer, Throwable failure, long nowNanos) {
        if (!isFailing) {
            isFailing = true;
            nextWarningNanos = nowNanos + GRACE_PERIOD.toNanos();
        }
        String reason = reason(failure);
        if (!reason.equals(lastReason)) {
            lastReason = reason;
            lastReasonSinceNanos = nowNanos;
        }
        boolean hasChanged = loggedReason != null && !loggedReason.equals(reason);
        boolean isLasting = nowNanos - lastReasonSinceNanos >= GRACE_PERIOD.toNanos();
        if (nowNanos - nextWarningNanos >= 0 || (hasChanged && isLasting)) {
            loggedReason = reason;
            nextWarningNanos = nowNanos + REPEAT_INTERVAL.toNanos();
            warn.accept("peer is unreachable " + describe(peer) + ": " + reason);
        }
    }

    synchronized void responded(ClusterMember peer) {
        if (loggedReason != null) {
            info.accept("peer is reachable " + describe(peer));
        }
        isFailing = false;
        loggedReason = null;
    }

    private static String describe(ClusterMember peer) {
        return "name=" + peer.name() + " member=" + peer.id() + " urls=" + peer.peerUrls();
    }

    private static String reason(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return reason(failure.getCause());
        }
        if (failure instanceof TimeoutException) {
            return "the handshake timed out";
        }
        return Objects.requireNonNullElseGet(failure.getMessage(), failure::toString);
    }
}
