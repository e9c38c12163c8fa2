package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.admin.MemberFaults;
import io.e3fx.client.admin.RaftStatus;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.cluster.MemberPoller.Response;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The member information that {@code ps} and {@code status} print.
 *
 * @param isServing whether the member is ready and has a leader
 * @param isInSetup whether the member runs, but rejects clients until the cluster's seed and auth are in place
 * @param response absent if the member did not respond
 */
record MemberReport(
        ClusterStatus.ObservedMember observed,
        boolean isServing,
        boolean isInSetup,
        Optional<Response> response,
        Optional<MemberFaults> faults)
        implements MemberPoller.Claim {

    /** Polls the running members concurrently; the result is in the order of the members. */
    static List<MemberReport> of(ClusterStatus cluster) throws ClusterException, InterruptedException {
        if (new ClusterSetup(cluster.layout().folder()).isPending()) {
            return cluster.members().stream()
                    .map(observed -> new MemberReport(
                            observed,
                            false,
                            observed.state() instanceof ProcessState.Up,
                            Optional.empty(),
                            Optional.empty()))
                    .toList();
        }
        try (V2Client client = new V2Client(
                cluster.layout().endpoints(),
                options(cluster).withLimits(cluster.layout().access().reportLimits()))) {
            return FanOut.poll(Scheduler.SYSTEM, cluster.members(), observed -> of(observed, client));
        }
    }

    private static ClientOptions options(ClusterStatus cluster) throws ClusterException {
        try {
            return cluster.isRunning() ? cluster.layout().access().options() : ClientOptions.defaults();
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        }
    }

    private static MemberReport of(ClusterStatus.ObservedMember observed, V2Client client) throws InterruptedException {
        if (!(observed.state() instanceof ProcessState.Up)) {
            return new MemberReport(observed, false, false, Optional.empty(), Optional.empty());
        }
        Optional<MemberFaults> faults = admin(observed).faults(client);
        Endpoint address = observed.member().endpoint();
        MemberPoller poller = new MemberPoller(client, Scheduler.SYSTEM);
        Optional<Response> response = poller.poll(address);
        MemberReport report = new MemberReport(observed, false, false, Optional.empty(), faults);
        try {
            if (response.isPresent()) {
                report = new MemberReport(observed, client.via(address).isReady(), false, response, faults);
                Response indexed = withIndexes(poller, observed, response.get());
                return new MemberReport(observed, report.isServing(), false, Optional.of(indexed), faults);
            }
        } catch (EtcdException _) {
            // Return the partial report: the member has stopped responding.
        }
        return report;
    }

    /** If a read needs a password that is not stored, the member's admin API has the same numbers. */
    private static Response withIndexes(MemberPoller poller, ClusterStatus.ObservedMember observed, Response response)
            throws EtcdException, InterruptedException {
        Reply<MemberStats> stats = response.stats();
        try {
            return poller.withIndexes(observed.member().endpoint(), response, KeyRange.ALL);
        } catch (EtcdException e) {
            if (!e.mayNeedLogin()) {
                throw e;
            }
            RaftStatus raft = admin(observed).raft().orElseThrow(() -> e);
            return new Response(
                    new Reply<>(
                            stats.value(),
                            OptionalLong.of(raft.etcdIndex()),
                            OptionalLong.of(raft.appliedIndex()),
                            OptionalLong.of(raft.raftTerm()),
                            stats.clusterId(),
                            stats.endpoint()),
                    response.latency());
        }
    }

    /**
     * Returns the name of the keyspace (v2 or v3) that has auth disabled while the other has it enabled, if any.
     * Queries the leader or, if there is none, any member that has responded.
     */
    static Optional<String> unprotectedKeyspace(List<MemberReport> members) throws InterruptedException {
        Optional<MemberReport> source = MemberPoller.leader(members)
                .or(() -> members.stream()
                        .filter(member -> member.response().isPresent())
                        .findFirst());
        return source.isPresent() ? admin(source.get().observed()).unprotectedKeyspace() : Optional.empty();
    }

    private static MemberAdmin admin(ClusterStatus.ObservedMember observed) {
        return new MemberAdmin(observed.member(), observed.member().access().reportLimits());
    }

    @Override
    public boolean isLeader() {
        return isServing && response.filter(Response::isLeader).isPresent();
    }

    @Override
    public OptionalLong raftTerm() {
        return response.map(Response::raftTerm).orElse(OptionalLong.empty());
    }

    OptionalLong raftIndex() {
        return response.map(Response::stats).map(Reply::raftIndex).orElse(OptionalLong.empty());
    }

    OptionalLong etcdIndex() {
        return response.map(Response::stats).map(Reply::etcdIndex).orElse(OptionalLong.empty());
    }

    String name() {
        return observed.member().name();
    }

    boolean isLearner() {
        return observed.member().isLearner();
    }

    /** The role in Raft, in which a learner is a follower. */
    Optional<String> role() {
        return response.map(polled -> switch (polled.stats().value().role()) {
            case LEADER -> "leader";
            case FOLLOWER -> "follower";
            case CANDIDATE -> "candidate";
            case UNKNOWN -> "untold";
        });
    }
}
