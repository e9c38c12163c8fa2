package io.e3fx.node.api.metrics;

import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.RaftDetails;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.regex.Pattern;

/**
 * {@code /debug/vars}: the parts of etcd's expvar output that apply to a Java process, namely the command line, memory
 * statistics and Raft status. Credentials are removed from URLs in the command line. Thread-safe.
 */
final class DebugVars {
    private static final Pattern USER_IN_URL = Pattern.compile("://[^/@]*@");

    private final ServedMember member;

    DebugVars(ServedMember member) {
        this.member = member;
    }

    void respond(ServerExchange exchange) {
        List<String> arguments = member.self().commandLine().stream()
                .map(argument -> USER_IN_URL.matcher(argument).replaceAll("://"))
                .toList();
        String json = "{\n\"cmdline\": %s,\n\"memstats\": %s,\n\"raft.status\": %s\n}\n"
                .formatted(JsonStyle.GO.write(arguments), memory(), raft());
        exchange.respondText(200, ContentType.JSON_UTF8, json);
    }

    private static JsonObject memory() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        MemoryUsage rest = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        long collections = 0;
        long pausedMillis = 0;
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            collections += Math.max(0, collector.getCollectionCount());
            pausedMillis += Math.max(0, collector.getCollectionTime());
        }
        return JsonObject.EMPTY
                .with("Alloc", heap.getUsed())
                .with("Sys", heap.getCommitted() + rest.getCommitted())
                .with("HeapAlloc", heap.getUsed())
                .with("HeapSys", heap.getCommitted())
                .with("HeapIdle", heap.getCommitted() - heap.getUsed())
                .with("HeapInuse", heap.getUsed())
                .with("PauseTotalNs", pausedMillis * 1_000_000)
                .with("NumGC", collections);
    }

    private JsonObject raft() {
        Leadership leadership = member.consensus().leadership();
        RaftDetails details = member.administration().details();
        JsonObject progress = JsonObject.EMPTY;
        for (RaftDetails.Follower follower : details.followers()) {
            progress = progress.with(
                    follower.member().text(),
                    JsonObject.EMPTY.with("match", follower.matchIndex()).with("next", follower.nextIndex()));
        }
        return JsonObject.EMPTY
                .with("id", member.self().id().text())
                .with("term", leadership.raftTerm())
                .with("commit", details.log().committed())
                .with("lead", leadership.leader().map(MemberId::text).orElse("0"))
                .with("raftState", leadership.role().text())
                .with("applied", details.log().applied())
                .with("progress", progress);
    }
}
