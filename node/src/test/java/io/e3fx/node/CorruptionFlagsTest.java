package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests two real members whose data differs because they were bootstrapped from different snapshots. */
@Timeout(120)
class CorruptionFlagsTest {
    private static final String INITIAL_CHECK = "--feature-gates=InitialCorruptCheck=true";
    private static final String PERIODIC_CHECK = "--corrupt-check-time=50ms";

    private final List<String> peers = List.of(StartedNode.freeUrl(), StartedNode.freeUrl());

    @TempDir
    private Path folder;

    @Test
    void leaderRaisesCorruptAlarmAndDivergedMemberFailsToRestart() throws Exception {
        // Without its digest, as if an earlier release had bootstrapped it, the member accepts a peer with other data.
        StartedNode.member(folder, peers, 0, snapshot("a")).close();
        Files.delete(folder.resolve("m0/member/initial-digest"));
        try (StartedNode one = StartedNode.member(folder, peers, 0, PERIODIC_CHECK)) {
            try (StartedNode two = StartedNode.member(folder, peers, 1, snapshot("b"), INITIAL_CHECK, PERIODIC_CHECK)) {
                two.awaitReady();
                one.awaitReady();
                RaftCluster.await("the alarm", () -> alarms(one).contains("CORRUPT"));
                assertThat(one.post("/v3/kv/put", "{\"key\":\"aw==\"}").body()).contains("corrupt cluster");
            }
            try (StartedNode two = StartedNode.member(folder, peers, 1, INITIAL_CHECK)) {
                assertThat(two.awaitFailure()).contains("found data inconsistency with peers");
            }
        }
    }

    private static String alarms(StartedNode node) {
        try {
            return node.post("/v3/maintenance/alarm", "{}").body();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Writes a snapshot that has one key with this value, and returns the flag that bootstraps a member from it. */
    private String snapshot(String value) throws IOException {
        var put = new V3Request.Put(ByteString.of("k"), ByteString.of(value), 0, Set.of());
        State state = State.initial(Membership.initial(Map.of("m", List.of(new MemberUrl("http://h:1"))), "t"))
                .apply(new Command.RaiseFormat(DataFormat.TWO, Instant.EPOCH))
                .next()
                .apply(new Command.V3Operation<>(put, Instant.EPOCH))
                .next();
        Path file = folder.resolve(value);
        try (OutputStream out = Files.newOutputStream(file)) {
            AppliedCodec.write(new Applied(state, 1, 1), out);
        }
        return "--initial-snapshot=" + file;
    }
}
