package io.e3fx.client.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Polls members for their status, and determines the leader. Thread-safe; requests block. */
public record MemberPoller(ClusterClient client, Scheduler scheduler) {

    private static final Duration INTERVAL_WITHOUT_LEADER = Duration.ofMillis(100);

    /** The pause between polls while there is a leader. It is about as long as an election takes in a local cluster. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A member's own view of its role. A deposed leader may still claim to be the leader. */
    public interface Claim {
        boolean isLeader();

        OptionalLong raftTerm();
    }

    /** A response to a status request. In the v2 API it has no term or indexes: see {@link MemberPoller#withIndexes}. */
    public record Response(Reply<MemberStats> stats, Duration latency) implements Claim {

        public String memberId() {
            return stats.value().id();
        }

        @Override
        public boolean isLeader() {
            return stats.value().role() == MemberStats.Role.LEADER
                    && stats.value().leaderId().isPresent();
        }

        @Override
        public OptionalLong raftTerm() {
            return stats.raftTerm();
        }
    }

    /**
     * Returns the member that claims leadership in the highest term. If the terms are unknown, returns the first member
     * that claims it.
     */
    public static <T extends Claim> Optional<T> leader(List<T> members) {
        return members.stream()
                .filter(Claim::isLeader)
                .max(Comparator.comparingLong(member -> member.raftTerm().orElse(0)));
    }

    /**
     * Requests a member's status without reading any key. Returns empty if no member of the cluster responds at the
     * address.
     */
    public Optional<Response> poll(Endpoint address) throws InterruptedException {
        try {
            return Optional.of(request(address));
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    /** Like {@link #poll}, but reports why the request has failed. */
    public Response request(Endpoint address) throws EtcdException, InterruptedException {
        Instant start = scheduler.instant();
        // Poll with the Status call rather than MemberList, which a learner rejects.
        Reply<MemberStats> stats = client.via(address).stats();
        Duration latency = Duration.between(start, scheduler.instant());
        return new Response(client.withVerifiedRole(stats), latency);
    }

    /**
     * Returns the status response with the member's current term and indexes added. A v2 status lacks them, so they are
     * taken from the response to a key read.
     */
    public Response withIndexes(Endpoint address, Response response, KeyRange readable)
            throws EtcdException, InterruptedException {
        Reply<MemberStats> stats = response.stats();
        Reply<?> read = client.via(address).exists(readable);
        OptionalLong raftIndex = read.raftIndex().isPresent() ? read.raftIndex() : stats.raftIndex();
        return new Response(
                new Reply<>(stats.value(), read.etcdIndex(), raftIndex, read.raftTerm(), stats.clusterId(), address),
                response.latency());
    }

    /** Reports the leader's address initially and after each leader change, until the thread is interrupted. */
    public void watchLeader(Supplier<List<Endpoint>> members, Consumer<Endpoint> listener) {
        Defects.supervise(scheduler, () -> followLeader(members, listener), _ -> {});
    }

    private void followLeader(Supplier<List<Endpoint>> members, Consumer<Endpoint> listener)
            throws InterruptedException {
        Optional<Endpoint> last = Optional.empty();
        while (true) {
            List<Endpoint> addresses = members.get();
            // Ask the last known leader first. Its response is usually enough, because a leader steps down when it
            // loses its quorum.
            Optional<Endpoint> leader =
                    findLeader(last.filter(addresses::contains).stream().toList());
            if (leader.isEmpty()) {
                leader = findLeader(addresses);
            }
            if (leader.isPresent() && !leader.equals(last)) {
                last = leader;
                listener.accept(leader.get());
            }
            scheduler.sleep(leader.isPresent() ? INTERVAL : INTERVAL_WITHOUT_LEADER);
        }
    }

    private Optional<Endpoint> findLeader(List<Endpoint> addresses) throws InterruptedException {
        List<Response> responses = FanOut.poll(scheduler, addresses, this::poll).stream()
                .flatMap(Optional::stream)
                .toList();
        return leader(responses).map(response -> response.stats().endpoint());
    }
}
