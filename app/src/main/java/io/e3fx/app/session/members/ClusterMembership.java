package io.e3fx.app.session.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Changes the membership of a cluster. etcd has no compare-and-swap for the membership. This class therefore checks the
 * members immediately before it sends a change, and never resends one. Thread-safe; blocks.
 */
public final class ClusterMembership {
    private static final int MAX_LOOKUPS = 10;
    private static final Duration LOOKUP_PAUSE = Duration.ofMillis(500);

    public sealed interface Outcome {
        record Applied(List<Member> members) implements Outcome {}

        /**
         * The change was not sent. Either the user cancelled it, or the cluster has changed so that the change is
         * unsafe or has another effect than the user confirmed.
         */
        record NotSent(MembershipPlan current) implements Outcome {}

        /** The removal was not sent, because there is no evidence that these remaining voters can vote. */
        record Unverified(List<ObservedMember> voters, boolean isLeaderReachable) implements Outcome {}

        /** etcd's {@code --strict-reconfig-check} has rejected the change. */
        record Unhealthy() implements Outcome {}
    }

    private final V3Client client;
    private final V3Client pollClient;
    private final MemberPollLoop poll;
    private final V2Client http;

    public ClusterMembership(V3Client client, V3Client pollClient, V2Client http, MemberPollLoop poll) {
        this.client = client;
        this.pollClient = pollClient;
        this.poll = poll;
        this.http = http;
    }

    /**
     * Makes the change if it is still safe and has the effect that the user has confirmed.
     *
     * @param onTransfer receives the old and the new leader of each transfer, which lasts even if the change is not sent
     * @throws OutcomeUnknownException if the response was lost and the member list does not show the change
     */
    public Outcome apply(
            MembershipPlan confirmed,
            BooleanSupplier isCancelled,
            BiConsumer<ObservedMember, ObservedMember> onTransfer)
            throws EtcdException, InterruptedException {
        MemberChange change = confirmed.change();
        ObservedCluster cluster = poll.pollNow();
        if (cluster.failure().isPresent()) {
            throw cluster.failure().get();
        }
        MembershipPlan polled = new MembershipPlan(change, cluster, confirmed.moved(), Set.of());
        MembershipPlan plan = withStalled(polled);
        if (plan.obstacle().isPresent() || !polled.after().equals(confirmed.after())) {
            return new Outcome.NotSent(plan);
        }
        if (plan.needsEvidence()) {
            Set<String> verifiedIds = new VoterCheck(client, http, onTransfer).verifiedIds(plan, isCancelled);
            if (isCancelled.getAsBoolean()) {
                return new Outcome.NotSent(plan);
            }
            if (!plan.isSafeWith(verifiedIds)) {
                List<ObservedMember> unverified = plan.healthyRemainingVoters().stream()
                        .filter(member -> !verifiedIds.contains(member.id()))
                        .toList();
                return new Outcome.Unverified(unverified, cluster.leader().isPresent());
            }
            // The check may have taken many seconds.
            MembershipPlan current = withStalled(polled);
            if (!plan.stalled().containsAll(current.stalled())) {
                return new Outcome.NotSent(current);
            }
        }
        V3Client receiver = client.via(plan.receivers().getFirst().target());
        // The polled member list may be stale, so read it again from the member that will receive the change. That
        // member is up to date, because it has just served a linearizable read.
        if (!hasSameRoles(cluster, receiver.members().value()) || isCancelled.getAsBoolean()) {
            return new Outcome.NotSent(plan);
        }
        try {
            return new Outcome.Applied(receiver.change(change).value());
        } catch (OutcomeUnknownException lost) {
            return lookUp(change).orElseThrow(() -> lost);
        } catch (RejectedException rejected) {
            if (rejected.is(FailureCause.UNHEALTHY_CLUSTER)) {
                return new Outcome.Unhealthy();
            }
            throw rejected;
        }
    }

    private MembershipPlan withStalled(MembershipPlan polled) throws InterruptedException {
        Set<String> stalled = FanOut.poll(client.calls().scheduler(), polled.receivers(), this::idIfStalled).stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        return new MembershipPlan(polled.change(), polled.cluster(), polled.moved(), stalled);
    }

    private static boolean hasSameRoles(ObservedCluster cluster, List<Member> members) {
        return members.stream()
                .collect(Collectors.toMap(Member::id, Member::isLearner))
                .equals(cluster.members().stream()
                        .collect(Collectors.toMap(ObservedMember::id, ObservedMember::isLearner)));
    }

    /**
     * Returns the member's ID if it cannot serve a linearizable read. This detects a member that was just partitioned
     * and still reports a leader.
     */
    private Optional<String> idIfStalled(ObservedMember member) throws InterruptedException {
        try {
            var _ = pollClient.via(member.target()).confirm();
            return Optional.empty();
        } catch (EtcdException failure) {
            // A rejection proves that the member is not stalled. etcd rejects a read for missing permissions or a
            // CORRUPT alarm only after the member has caught up with the leader.
            return failure instanceof RejectedException ? Optional.empty() : Optional.of(member.id());
        }
    }

    private Optional<Outcome> lookUp(MemberChange change) throws InterruptedException {
        for (int i = 0; i < MAX_LOOKUPS; i++) {
            client.calls().scheduler().sleep(LOOKUP_PAUSE);
            try {
                List<Member> members = pollClient.members().value();
                if (change.isAppliedIn(members)) {
                    return Optional.of(new Outcome.Applied(members));
                }
            } catch (EtcdException _) {
                // Try again, because the change may have caused an election.
            }
        }
        return Optional.empty();
    }
}
