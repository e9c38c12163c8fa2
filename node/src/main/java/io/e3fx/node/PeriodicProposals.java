package io.e3fx.node;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.State;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes periodic proposals on a dedicated thread. The leader expires v2 keys and sets the cluster version; every member
 * publishes its name and client URLs once per start, and then registers the URLs of moved peers.
 */
final class PeriodicProposals implements AutoCloseable {
    /** The tick interval. As in etcd, a v2 key is deleted within 0.5 s of its expiration (recorded case ttl-expiry). */
    static final Duration TICK = Duration.ofMillis(500);

    /** The shorter tick interval, used while compaction is freeing memory or while writes may soon fill the quota. */
    private static final Duration FAST_TICK = Duration.ofMillis(20);

    /** The cluster version, as etcd 3.4 reports it. */
    private static final String CLUSTER_VERSION = "3.4.0";

    private static final String NO_LEADER_HINT = "; no leader is known: start a majority of the members";
    private static final String LOST_MAJORITY_HINT = ", or use --force-new-cluster if they are lost permanently";

    private static final Logger log = LoggerFactory.getLogger(PeriodicProposals.class);

    private final Consensus consensus;
    private final InstantSource clock;
    private final Command.Publish publication;
    private final MovedPeers movedPeers;
    private final String noLeaderHint;
    private final Runnable published;
    private final V3PeriodicProposals v3;
    private final Duration interval;
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("ticker").factory());

    private CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);
    private Optional<Leadership> lastSeen = Optional.empty();
    private boolean isFastTickScheduled;

    /**
     * Creates an instance that is idle until {@link #start}.
     *
     * @param publication the command that publishes this member's attributes
     * @param hasPublishedBefore false for a member of a new cluster, which has no data to recover
     * @param published called when this member has applied that command and the moves
     * @param interval the time between ticks, normally {@link #TICK}
     */
    PeriodicProposals(
            Consensus consensus,
            InstantSource clock,
            Command.Publish publication,
            MovedPeers movedPeers,
            boolean hasPublishedBefore,
            Runnable published,
            V3PeriodicProposals v3,
            Duration interval) {
        this.v3 = v3;
        this.interval = interval;
        this.consensus = consensus;
        this.clock = clock;
        this.publication = publication;
        this.movedPeers = movedPeers;
        this.noLeaderHint = hasPublishedBefore ? NO_LEADER_HINT + LOST_MAJORITY_HINT : NO_LEADER_HINT;
        this.published = published;
    }

    void start() {
        ticker.execute(this::publish);
        var _ = ticker.scheduleWithFixedDelay(
                this::tick, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        ticker.shutdownNow();
    }

    /**
     * Publishes this member's name and client URLs to the cluster. Retries until it succeeds, because this is how the
     * peers learn the client URLs.
     */
    private void publish() {
        propose(publication);
    }

    private void propose(Command<Optional<Membership.Problem>> step) {
        try {
            var _ = consensus.propose(step).whenComplete(this::stepEnded);
        } catch (RuntimeException e) {
            published(null, e);
        }
    }

    private void stepEnded(
            Consensus.@Nullable Committed<Optional<Membership.Problem>> committed, @Nullable Throwable failure) {
        Optional<ClusterMember> update =
                committed != null && committed.outcome().isEmpty()
                        ? movedPeers.nextUpdate(consensus.applied().state().membership())
                        : Optional.empty();
        if (update.isPresent()) {
            ClusterMember member = update.get();
            ticker.execute(() -> propose(new Command.MoveMember(member.id(), member.peerUrls(), clock.instant())));
        } else {
            published(committed, failure);
        }
    }

    private void published(
            Consensus.@Nullable Committed<Optional<Membership.Problem>> committed, @Nullable Throwable failure) {
        boolean isDone = committed != null && committed.outcome().isEmpty();
        if (isDone) {
            published.run();
            log.info(
                    "published {Name:{} ClientURLs:{}} to cluster {}",
                    publication.name(),
                    publication.clientUrls(),
                    consensus.applied().state().membership().clusterId());
        } else {
            log.warn(
                    "member attributes not published yet: {}{}",
                    committed == null
                            ? String.valueOf(failure == null ? null : failure.getMessage())
                            : committed.outcome().orElseThrow(),
                    consensus.leadership().leader().isEmpty() ? noLeaderHint : "");
        }
        try {
            if (isDone) {
                // Tick immediately, so that the leader of a new cluster sets the cluster version.
                ticker.execute(this::tick);
            } else {
                // Delay the retry to avoid a busy loop, because an overloaded or stopping member rejects proposals
                // immediately.
                var _ = ticker.schedule(this::publish, interval.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException e) {
            log.debug("closed while publishing", e);
        }
    }

    /** Makes the proposals that are due. Runs on the ticker thread. */
    void tick() {
        try {
            Leadership leadership = consensus.leadership();
            logLeaderChange(leadership);
            if (v3.tick(leadership.role()) && !isFastTickScheduled) {
                isFastTickScheduled = true;
                var _ = ticker.schedule(this::fastTick, FAST_TICK.toMillis(), TimeUnit.MILLISECONDS);
            }
            if (leadership.role() == Leadership.Role.LEADER && proposed.isDone()) {
                tickAsLeader(consensus.applied().state(), clock.instant());
            }
        } catch (RejectedExecutionException e) {
            log.debug("closed during a tick", e);
        } catch (RuntimeException e) {
            // Only log the exception. If it propagated, the ticker would stop and nothing would expire.
            log.warn("periodic proposals failed", e);
        }
    }

    private void fastTick() {
        isFastTickScheduled = false;
        tick();
    }

    private void tickAsLeader(State state, Instant now) {
        if (state.clusterVersion().isEmpty()) {
            proposed = consensus.propose(new Command.DecideClusterVersion(CLUSTER_VERSION, now));
        } else if (state.v2()
                .store()
                .nextExpiration()
                .filter(due -> !due.isAfter(now))
                .isPresent()) {
            proposed = consensus.propose(new Command.Expire(now));
        }
    }

    private void logLeaderChange(Leadership leadership) {
        boolean changed = lastSeen.filter(
                        seen -> seen.leader().equals(leadership.leader()) && seen.raftTerm() == leadership.raftTerm())
                .isEmpty();
        if (changed) {
            lastSeen = Optional.of(leadership);
            log.info(
                    "leader changed leader={} term={} role={}",
                    leadership.leader().map(Object::toString).orElse("none"),
                    leadership.raftTerm(),
                    leadership.role());
        }
    }
}
