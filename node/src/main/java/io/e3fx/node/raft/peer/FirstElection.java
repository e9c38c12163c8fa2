package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.ClusterInfo;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;

/**
 * Speeds up the first election after startup. Thread-safe.
 *
 * <p>Normally, members that start together all wait an election timeout before one campaigns. With this class, one
 * deterministically selected member campaigns immediately, and requests votes once its handshakes are complete.
 *
 * <p>Only that member's first timeout is shortened; votes, pre-votes and terms still follow Raft. An existing leader is
 * not disrupted, because its followers reject other candidates.
 */
public final class FirstElection {
    /** The shortened first election timeout. It is not zero, so that Ratis can finish starting. */
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(10);

    private final RaftProperties properties;
    private final AtomicBoolean isShort = new AtomicBoolean(true);

    /**
     * Creates an instance that adjusts the timeouts in {@code properties}. Changes take effect while Ratis runs,
     * because it rereads the properties on each use.
     */
    FirstElection(RaftProperties properties) {
        this.properties = properties;
    }

    /**
     * Whether this member should campaign first. Of the initial members that are still voters, the one with the lowest
     * ID does.
     */
    public static boolean isFirst(MemberId self, ClusterInfo clusterInfo) {
        return clusterInfo.initialMembers().membership().members().stream()
                .map(member -> member.id())
                .filter(clusterInfo.voters()::contains)
                .min(Comparator.naturalOrder())
                .filter(self::equals)
                .isPresent();
    }

    /** Makes this member campaign almost immediately. Must be called before Ratis starts. */
    public static void campaignImmediately(RaftProperties properties) {
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, of(SHORT_TIMEOUT));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, of(SHORT_TIMEOUT));
    }

    /** Restores the normal timeouts once this member campaigns, so that peers have the usual time to respond. */
    void onCampaign() {
        if (isShort.compareAndSet(true, false)) {
            // Raise the maximum first, so that the minimum never exceeds it. Ratis may pick a random timeout between
            // the two at any moment.
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                    properties, RaftServerConfigKeys.Rpc.timeoutMax(properties, null));
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                    properties, RaftServerConfigKeys.Rpc.timeoutMin(properties, null));
        }
    }

    /** Returns the normal minimum election timeout, which applies after the first election. */
    Duration electionTimeout() {
        return Duration.ofMillis(
                RaftServerConfigKeys.Rpc.timeoutMin(properties, null).toLong(TimeUnit.MILLISECONDS));
    }

    private static TimeDuration of(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
