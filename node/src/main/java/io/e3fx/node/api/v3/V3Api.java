package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.MembershipChanges;
import java.util.ArrayList;
import java.util.List;

/** All services of the v3 API. */
public final class V3Api {
    private V3Api() {}

    /**
     * Creates the methods of all services, for gRPC and the gateway.
     *
     * @param feed must be notified of every state that the member applies
     * @param leases tracks the remaining TTL of leases
     */
    public static Rpcs methods(
            ServedMember member,
            MembershipChanges changes,
            StoreFeed feed,
            LeaseTimes leases,
            V3Limits limits,
            WatchSettings watching,
            AuthSettings auth) {
        return new Rpcs(
                rpcs(member, changes, feed, leases, limits, watching, auth),
                () -> member.consensus().applied().state().v3Auth().isEnabled());
    }

    static List<Rpc<?, ?>> rpcs(
            ServedMember member,
            MembershipChanges changes,
            StoreFeed feed,
            LeaseTimes leases,
            V3Limits limits,
            WatchSettings watching,
            AuthSettings auth) {
        ServiceContext context =
                new ServiceContext(member, feed.storeReadiness(), new Callers(feed.tokens(), member.clock(), auth));
        RequiredLeader leader = new RequiredLeader(member.consensus(), watching.noLeaderTimeout());
        LockWait.Waiting waiting = new LockWait.Waiting(new LockSteps(context), feed);
        List<Rpc<?, ?>> methods = new ArrayList<>();
        methods.addAll(new KvService(context, limits).methods());
        methods.add(new WatchService(context, feed, watching.progressInterval()).watch());
        methods.addAll(new ClusterService(context, changes, limits.maxLearners()).methods());
        methods.addAll(new MaintenanceService(context).methods());
        methods.addAll(new AuthService(context, new PasswordHashing(context)).methods());
        methods.addAll(new HealthService(member.readiness(), feed.storeReadiness()).methods());
        methods.addAll(new LeaseService(context, leases, limits).methods());
        methods.addAll(new LockService(waiting).methods());
        methods.addAll(new ElectionService(waiting).methods());
        LearnerRestriction learner = new LearnerRestriction(member);
        SetupRestriction setup = new SetupRestriction(member.readiness().setup());
        return methods.stream()
                .<Rpc<?, ?>>map(method -> FaultyStream.wrap(RecordedStream.wrap(
                        setup.enforcedOn(learner.enforcedOn(leader.enforcedOn(method))),
                        member.stats().clients())))
                .toList();
    }
}
