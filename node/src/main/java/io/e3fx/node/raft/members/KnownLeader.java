package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.raft.peer.PeerMessages.Votes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Decides which leader this member reports: the one that Ratis names, unless it has been silent for too long. Also
 * decides when a leader has lost its majority. Ratis may notice neither; see docs/contributing/ratis.md.
 *
 * <p>Silence is counted in ticks, so that a stall of this process does not count against its peers. Thread-safe.
 */
public final class KnownLeader {
    private final MemberId self;
    private final long maxSilentTicks;
    private final InstantSource clock;

    /** The ticks since the last message of each peer. A peer is removed when it reaches the limit. */
    private final Map<MemberId, Long> silentTicks = new HashMap<>();

    /** The appends and snapshot chunks that Ratis has not taken yet. */
    private final AtomicInteger waitingRequests = new AtomicInteger();

    private Optional<MemberId> elected = Optional.empty();
    private long electedTerm;
    private Instant electedAt;
    private Optional<Instant> lostAt;
    private long changes;
    private long ticksWithoutMajority;

    /** Tolerates silence for the longest election timeout, and for at least two handshake intervals. */
    public KnownLeader(MemberId self, Duration maxElectionTimeout, MembershipLimits limits, InstantSource clock) {
        long maxSilenceMs = Math.max(
                maxElectionTimeout.toMillis(), 2 * limits.handshakes().usual().toMillis());
        this.self = self;
        this.maxSilentTicks = Math.ceilDiv(maxSilenceMs, limits.tickInterval().toMillis());
        this.clock = clock;
        this.electedAt = clock.instant();
        this.lostAt = Optional.of(electedAt);
    }

    /** Records that Ratis has accepted a leader. A leader that returns in the same term is not a change. */
    public synchronized void onElected(MemberId leader, long raftTerm) {
        silentTicks.put(leader, 0L);
        if (elected.isPresent() && raftTerm == electedTerm) {
            return;
        }
        elected = Optional.of(leader);
        electedTerm = raftTerm;
        electedAt = clock.instant();
        lostAt = Optional.empty();
        ticksWithoutMajority = 0;
        changes++;
    }

    /**
     * Handles an append or a snapshot chunk, which counts as a message of the leader unless it is rejected. Any other
     * sender is a deposed leader, which the response stops.
     */
    public <T> T receive(CheckedSupplier<T, IOException> handler) throws IOException {
        waitingRequests.incrementAndGet();
        try {
            T response = handler.get();
            onReplication();
            return response;
        } finally {
            waitingRequests.decrementAndGet();
        }
    }

    private synchronized void onReplication() {
        elected.ifPresent(leader -> silentTicks.put(leader, 0L));
    }

    /**
     * Records a handshake. Handshakes continue while replication waits for the sender's disk or for a large message.
     *
     * @param votes the sender's response to this member's latest handshake
     */
    synchronized void onHandshake(MemberId sender, Votes votes) {
        boolean hasSteppedDown = elected.equals(Optional.of(sender)) && !votes.isReadyLeader();
        if (votes.raftTerm() == electedTerm && !hasSteppedDown) {
            silentTicks.put(sender, 0L);
        }
    }

    /**
     * Advances the time by one tick interval.
     *
     * @param responding the followers that have recently responded to this member's replication
     * @return whether this member must step down, because it leads without a majority
     */
    synchronized boolean tick(VoterConfiguration voters, Set<MemberId> responding) {
        // Heartbeats queue behind a request that waits for this member's disk, so that time is not silence.
        if (waitingRequests.get() == 0) {
            silentTicks.replaceAll((_, ticks) -> ticks + 1);
        }
        silentTicks.values().removeIf(ticks -> ticks >= maxSilentTicks);
        Set<MemberId> connected = new HashSet<>(responding);
        voters.all().stream().filter(this::isConnected).forEach(connected::add);
        if (!voters.isReadyLeader() || voters.isMajority(connected)) {
            ticksWithoutMajority = 0;
            return false;
        }
        ticksWithoutMajority++;
        return ticksWithoutMajority % maxSilentTicks == 0;
    }

    private boolean isConnected(MemberId member) {
        return member.equals(self) || silentTicks.containsKey(member);
    }

    /** Returns what this member reports, given the role, leader and term in Ratis. */
    public synchronized Leadership leadership(Leadership.Role role, Optional<MemberId> leader, long raftTerm) {
        if (leader.equals(elected) && leader.filter(this::isConnected).isPresent()) {
            lostAt = Optional.empty();
            return new Leadership(role, leader, electedAt, raftTerm);
        }
        Instant since = lostAt.orElseGet(clock::instant);
        lostAt = Optional.of(since);
        return new Leadership(role, Optional.empty(), since, raftTerm);
    }

    /** The number of terms in which this member has seen a leader. */
    public synchronized long changes() {
        return changes;
    }
}
