package io.e3fx.app.cluster.model;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.v3.V3Client;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Three members of the test kit, which are judged by their committed state. */
final class KitCluster implements JudgedCluster {

    private final TestKit kit = new TestKit();
    private final TestCluster cluster = kit.cluster(3, MemberFlags.DEFAULT.withoutV2());
    private final Map<TestMember, Condition> conditions = new HashMap<>();
    private final Queue<Runnable> pulses = new ConcurrentLinkedQueue<>();
    private final ConnectionSettings connection;

    /** The seed decides whether authentication is enabled at first, and whether one address was entered or all. */
    KitCluster(long seed) {
        if (seed % 2 == 0) {
            cluster.enableAuth();
        } else {
            cluster.addUser(TestCluster.ROOT.user());
        }
        connection = ConnectionSettings.of(cluster.endpoints().reversed().subList(0, seed % 4 < 2 ? 1 : 3))
                .with(ApiVersion.V3)
                .withCredentials(TestCluster.ROOT, Accounts.UNKNOWN)
                .withEnvironment(kit.environment());
    }

    @Override
    public ConnectionSettings connection() {
        return connection;
    }

    @Override
    public FxMailbox mailbox() {
        Runnable drain = () -> {
            for (Runnable pulse = pulses.poll(); pulse != null; pulse = pulses.poll()) {
                pulse.run();
            }
        };
        return new FxMailbox(kit.clock(), kit.clock().track(pulses::add, drain)::execute);
    }

    @Override
    public void pass(Duration time) {
        kit.clock().advance(time);
    }

    @Override
    public List<Node> nodes() {
        return cluster.members().stream()
                .map(member -> new Node(
                        member.id().text(), isLearner(member), conditions.getOrDefault(member, Condition.RUNNING)))
                .toList();
    }

    private boolean isLearner(TestMember member) {
        return cluster.state().membership().voters().stream()
                .noneMatch(voter -> voter.id().equals(member.id()));
    }

    @Override
    public void apply(Step.Kind kind, Node node) {
        TestMember member = cluster.members().get(nodes().indexOf(node));
        switch (kind) {
            case KILL -> change(member, member::kill, Condition.KILLED);
            case PAUSE -> change(member, member::freeze, Condition.PAUSED);
            case ISOLATE -> change(member, member::isolate, Condition.ISOLATED);
            case HEAL -> change(member, member.isRunning() ? member::heal : member::start, Condition.RUNNING);
            case LEAD -> cluster.changeLeader(member);
            case ADD_LEARNER -> cluster.addLearner();
            case PROMOTE -> promote(node);
            case REMOVE -> {
                // The kit proposes every entry in the name of its first member.
                if (!member.name().equals("m1")) {
                    cluster.remove(member);
                }
            }
            default -> throw new IllegalArgumentException(kind.name());
        }
    }

    private void change(TestMember member, Runnable action, Condition result) {
        action.run();
        conditions.put(member, result);
    }

    private void promote(Node learner) {
        V3Client admin = (V3Client) cluster.otherClient(ApiVersion.V3)
                .via(cluster.leader().orElseThrow().endpoint());
        var _ = kit.clock().call(() -> admin.change(new MemberChange.Promote(learner.id())));
    }

    @Override
    public void apply(Step step) {
        KeyRange key = KeyRange.of(ByteString.of(step.key()));
        try {
            switch (step.kind()) {
                case GRANT_LEASE -> cluster.commit(new V3Request.LeaseGrant(step.lease(), step.ttlSeconds()));
                case REVOKE_LEASE -> cluster.expireLease(step.lease());
                case ATTACH_KEY -> cluster.put(step.key(), "1", step.lease());
                case DETACH_KEY -> cluster.put(step.key(), "1");
                case ADD_USER -> cluster.commit(new V3AuthChange.AddUser(step.user(), Optional.empty()));
                case DELETE_USER -> cluster.commit(new V3AuthChange.DeleteUser(step.user()));
                case ADD_ROLE -> cluster.commit(new V3AuthChange.AddRole(step.role()));
                case DELETE_ROLE -> cluster.commit(new V3AuthChange.DeleteRole(step.role()));
                case GRANT_ROLE -> cluster.commit(new V3AuthChange.GrantRole(step.user(), step.role()));
                case REVOKE_ROLE -> cluster.commit(new V3AuthChange.RevokeRole(step.user(), step.role()));
                case GRANT_PERMISSION ->
                    cluster.commit(new V3AuthChange.GrantPermission(
                            step.role(), new V3Permission(V3Permission.Type.valueOf(step.access()), key)));
                case REVOKE_PERMISSION -> cluster.commit(new V3AuthChange.RevokePermission(step.role(), key));
                case TOGGLE_AUTH ->
                    cluster.commit(
                            cluster.state().v3Auth().isEnabled()
                                    ? new V3AuthChange.Disable()
                                    : new V3AuthChange.Enable());
                case DELAY_RESPONSES -> delayResponses(step);
                default -> throw new IllegalArgumentException(step.toString());
            }
        } catch (IllegalStateException _) {
            // The cluster has rejected the step, as when its lease does not exist.
        }
    }

    /** Delays the next response to each kind of request, so that later steps fall between a request and its response. */
    private void delayResponses(Step step) {
        List<String> methods = List.of(
                "MemberList", "Status", "LeaseLeases", "LeaseTimeToLive", "UserList", "UserGet", "RoleGet", "GET");
        for (String method : methods) {
            Hold hold = cluster.traffic().holdNextResponse(SentRequest.named(method));
            kit.clock().schedule(Duration.ofMillis(500 + 100L * step.first()), hold::release);
        }
    }

    @Override
    public Optional<String> leader() {
        return cluster.leader().map(member -> member.id().text());
    }

    @Override
    public List<String> data() {
        List<String> lines = new ArrayList<>();
        for (V3Lease lease : cluster.state().v3().leases().byId().values()) {
            lines.add("lease " + Long.toHexString(lease.id()) + " " + lease.ttlSeconds() + " s "
                    + lease.keys().stream().map(KitCluster::text).toList());
        }
        AuthStore auth = cluster.state().v3Auth();
        lines.add("auth " + auth.isEnabled());
        auth.users().forEach((name, user) -> lines.add("user " + name + " " + List.copyOf(user.roles())));
        // etcd reports the root role with all keys, although it stores no permission for it.
        lines.add("role root [*:READWRITE]");
        auth.roles()
                .minus("root")
                .forEach((name, role) -> lines.add("role " + name + " "
                        + role.permissions().entrySet().stream()
                                .map(each -> text(each.getKey().key()) + ":" + each.getValue())
                                .sorted()
                                .toList()));
        return lines;
    }

    private static String text(ByteString bytes) {
        return new String(bytes.unsafeArray(), StandardCharsets.UTF_8);
    }

    /** Covers a read that waits for a paused member, a scrape that fails, and the pauses of the polls. */
    @Override
    public Duration patience() {
        return Duration.ofSeconds(30);
    }

    @Override
    public void close() {
        kit.close();
    }
}
