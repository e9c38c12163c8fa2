package io.e3fx.app.session.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.http.Request;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Looks for evidence that the voters that remain after a removal can vote, because the member list {@linkplain
 * LearnerDefect may be wrong}. A member can vote if it is the leader, has voted in its current term, or accepts a
 * leadership transfer. The metric {@code etcd_server_is_learner} is no evidence: before 3.6, it stays 0 on a learner that
 * has started from a Raft snapshot. Blocks.
 */
record VoterCheck(V3Client client, V2Client http, BiConsumer<ObservedMember, ObservedMember> onTransfer) {

    /** Matches the ID of a member that has voted. Candidates do not ask learners for their votes. */
    private static final Pattern VOTED =
            Pattern.compile("\"raft\\.status\": *\\{\"id\":\"(\\p{XDigit}+)\",\"term\":\\d+,\"vote\":\"[1-9a-f]");

    /**
     * Returns the IDs of the members that are known to be able to vote. Transfers leadership if that is needed as
     * evidence, and away from a leader that is to be removed.
     */
    Set<String> verifiedIds(MembershipPlan plan, BooleanSupplier isCancelled)
            throws EtcdException, InterruptedException {
        // Some releases let any user transfer leadership, although only root can remove a member.
        client.maintenance().requireRoot();
        Set<String> verified = new HashSet<>();
        plan.cluster().reportedLeader().ifPresent(leader -> verified.add(leader.id()));
        FanOut.poll(client.calls().scheduler(), plan.successors(), this::idIfVoted)
                .forEach(id -> id.ifPresent(verified::add));
        if (plan.cluster().leader().isPresent()) {
            transferUntilVerified(plan, verified, isCancelled);
        }
        return verified;
    }

    private void transferUntilVerified(MembershipPlan plan, Set<String> verified, BooleanSupplier isCancelled)
            throws InterruptedException {
        ObservedMember leader = plan.cluster().leader().orElseThrow();
        // Writes pause until the successor has caught up, and a transfer to a learner lasts until it times out.
        List<ObservedMember> successors = plan.successors().stream()
                .sorted(Comparator.comparing((ObservedMember member) -> !verified.contains(member.id()))
                        .thenComparingLong(member -> plan.cluster().lag(member).orElse(Long.MAX_VALUE)))
                .toList();
        for (ObservedMember next : successors) {
            boolean isNeeded = leader.id().equals(plan.change().id())
                    || (!plan.isSafeWith(verified) && !verified.contains(next.id()));
            if (isNeeded && !isCancelled.getAsBoolean() && transfer(leader, next)) {
                verified.add(next.id());
                onTransfer.accept(leader, next);
                leader = next;
            }
        }
    }

    private boolean transfer(ObservedMember leader, ObservedMember next) throws InterruptedException {
        try {
            client.maintenance().moveLeader(leader.target(), next.id());
            return true;
        } catch (EtcdException _) {
            // The transfer may have succeeded although its response was lost.
            return isLeader(next);
        }
    }

    private boolean isLeader(ObservedMember member) throws InterruptedException {
        try {
            MemberStats stats = client.via(member.target()).stats().value();
            return stats.leaderId().equals(Optional.of(member.id()));
        } catch (EtcdException _) {
            return false;
        }
    }

    private Optional<String> idIfVoted(ObservedMember member) throws InterruptedException {
        try {
            String variables = http.via(member.address())
                    .send(Request.parse("GET", "/debug/vars", Optional.empty()))
                    .body();
            return VOTED.matcher(variables)
                    .results()
                    .map(match -> match.group(1))
                    .filter(member.id()::equals)
                    .findFirst();
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }
}
