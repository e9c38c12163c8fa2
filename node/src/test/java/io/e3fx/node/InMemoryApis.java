package io.e3fx.node;

import io.e3fx.node.api.admin.AdminEndpoint;
import io.e3fx.node.api.admin.AdminGuard;
import io.e3fx.node.api.admin.AdminLearners;
import io.e3fx.node.api.admin.AdminToken;
import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.api.metrics.MetricsApi;
import io.e3fx.node.api.v2.V2Api;
import io.e3fx.node.api.v2.V2Limits;
import io.e3fx.node.api.v2.WatchHub;
import io.e3fx.node.api.v2.WatchLimits;
import io.e3fx.node.api.v3.AuthSettings;
import io.e3fx.node.api.v3.StoreFeed;
import io.e3fx.node.api.v3.V3Api;
import io.e3fx.node.api.v3.V3Limits;
import io.e3fx.node.api.v3.WatchSettings;
import io.e3fx.node.faults.FaultInjection;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.MembershipChanges;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A member's APIs, wired as in {@link Node}. {@link InMemoryNode} serves them on a port; the test kit serves them in
 * memory.
 */
public final class InMemoryApis {

    private final WatchHub hub;
    private final StoreFeed feed = new StoreFeed(Duration.ofMillis(500));

    public InMemoryApis(State start) {
        hub = new WatchHub(WatchLimits.DEFAULT, start.v2().store());
    }

    /** Returns the listener that the member's consensus must notify of every state change. */
    public StateListener listener() {
        return new StateListeners(hub, feed);
    }

    WatchHub hub() {
        return hub;
    }

    public List<Api> http(
            ServedMember member, V2Api.Availability offer, V2Limits limits, Optional<FaultInjection> faults) {
        AdminToken token = new AdminToken(InMemoryNode.TOKEN);
        V2Api v2 = new V2Api(member, changes(member), hub, offer, limits, token::isPresentedBy);
        AdminGuard guard = new AdminGuard(token, v2::requireRootUser);
        return List.of(
                new AdminEndpoint(
                        member,
                        faults,
                        guard,
                        new AdminLearners(changes(member), 1, member.clock()),
                        v2::unprotectedKeyspace),
                v2,
                new MetricsApi(member, hub::watchers, feed::watchers));
    }

    public Rpcs grpc(ServedMember member, LeaseTimes leases, V3Limits limits, AuthSettings auth) {
        return V3Api.methods(member, changes(member), feed, leases, limits, WatchSettings.DEFAULT, auth);
    }

    private static MembershipChanges changes(ServedMember member) {
        return change -> member.consensus().propose(change).thenApply(Consensus.Committed::outcome);
    }
}
