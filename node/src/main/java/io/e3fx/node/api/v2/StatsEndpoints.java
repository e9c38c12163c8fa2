package io.e3fx.node.api.v2;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.WriteCounts;
import io.e3fx.node.stats.FollowerStats;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.stats.ReadCounts;
import io.e3fx.node.stats.SelfStats;
import io.e3fx.node.stats.Traffic;
import io.e3fx.node.v2.V2Event.Action;
import io.e3fx.text.Durations;
import io.e3fx.text.GoFormat;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SequencedMap;
import java.util.TreeMap;

/** {@code /v2/stats}: the statistics of this member. Thread-safe. */
final class StatsEndpoints {
    private final ServedMember.Self self;
    private final Consensus consensus;
    private final MemberCounters stats;
    private final WatchHub hub;
    private final InstantSource clock;

    StatsEndpoints(ServedMember member, WatchHub hub) {
        this.self = member.self();
        this.consensus = member.consensus();
        this.stats = member.stats();
        this.hub = hub;
        this.clock = member.clock();
    }

    /** Serves the store statistics. Write counts are cluster-wide; read and watcher counts are local. */
    void store(ServerExchange exchange) {
        WriteCounts writes = consensus.applied().state().v2().counts();
        ReadCounts.Reading reads = stats.reads().read();
        JsonObject json = JsonObject.EMPTY
                .with("getsSuccess", reads.found())
                .with("getsFail", reads.missed())
                .withAll(counts("sets", writes, Action.SET))
                .withAll(counts("delete", writes, Action.DELETE))
                .withAll(counts("update", writes, Action.UPDATE))
                .withAll(counts("create", writes, Action.CREATE))
                .withAll(counts("compareAndSwap", writes, Action.COMPARE_AND_SWAP))
                .withAll(counts("compareAndDelete", writes, Action.COMPARE_AND_DELETE))
                .with("expireCount", writes.succeeded(Action.EXPIRE))
                .with("watchers", hub.watchers());
        exchange.respondJson(200, json);
    }

    private static JsonObject counts(String name, WriteCounts writes, Action action) {
        return JsonObject.EMPTY
                .with(name + "Success", writes.succeeded(action))
                .with(name + "Fail", writes.failed(action));
    }

    /** Serves the followers' latencies; available only on the leader (recorded case cluster-stats-leader). */
    void leader(ServerExchange exchange) {
        if (consensus.leadership().role() != Leadership.Role.LEADER) {
            exchange.respondMessage(403, "not current leader");
            return;
        }
        // Sort the followers by ID, because etcd's JSON encoder writes maps in key order.
        SequencedMap<String, Object> followers = new TreeMap<>();
        for (ClusterMember member : consensus.applied().state().membership().members()) {
            if (!member.id().equals(self.id())) {
                String id = member.id().text();
                followers.put(id, json(stats.followers().of(id)));
            }
        }
        exchange.respondJson(
                200, JsonObject.EMPTY.with("leader", self.id().text()).with("followers", new JsonObject(followers)));
    }

    private static JsonObject json(FollowerStats.Reading reading) {
        FollowerStats.Latency latency = reading.latency();
        JsonObject latencies = JsonObject.EMPTY
                .with("current", decimal(latency.current()))
                .with("average", decimal(latency.average()))
                .with("standardDeviation", decimal(latency.standardDeviation()))
                .with("minimum", decimal(latency.minimum()))
                .with("maximum", decimal(latency.maximum()));
        JsonObject counts = JsonObject.EMPTY.with("fail", reading.failures()).with("success", reading.successes());
        return JsonObject.EMPTY.with("latency", latencies).with("counts", counts);
    }

    /** Serves this member's peer traffic statistics and its current leader. */
    void self(ServerExchange exchange) {
        Leadership leadership = consensus.leadership();
        SelfStats.Reading reading = stats.self().read();
        Duration uptime = Duration.between(leadership.since(), clock.instant());
        JsonObject leader = JsonObject.EMPTY
                .with("leader", leadership.leader().map(MemberId::text).orElse(""))
                .with("uptime", Durations.format(uptime.isNegative() ? Duration.ZERO : uptime))
                .with("startTime", GoFormat.time(leadership.since()));
        JsonObject json = JsonObject.EMPTY
                .with("name", self.name())
                .with("id", self.id().text())
                .with("state", leadership.role().text())
                .with("startTime", GoFormat.time(self.startedAt()))
                .with("leaderInfo", leader)
                .withAll(traffic("recv", reading.receivedAppends(), reading.receiving()))
                .withAll(traffic("send", reading.sentAppends(), reading.sending()));
        exchange.respondJson(200, json);
    }

    /** Returns the traffic fields for one direction, omitting rates that are zero. */
    private static JsonObject traffic(String direction, long appends, Traffic traffic) {
        return JsonObject.EMPTY
                .with(direction + "AppendRequestCnt", appends)
                .with(direction + "PkgRate", rate(traffic.messagesPerSecond()))
                .with(direction + "BandwidthRate", rate(traffic.bytesPerSecond()))
                .withoutNulls();
    }

    private static Object rate(double perSecond) {
        return perSecond > 0 ? decimal(perSecond) : JsonObject.NULL;
    }

    private static BigDecimal decimal(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros();
    }
}
