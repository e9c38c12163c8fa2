package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.State;
import io.e3fx.node.v3.V3Lease;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that files recorded in data format 2 load completely and migrate to format 3. Never re-record these files.
 *
 * <p>The files are a data directory and a snapshot written by {@code save}. Both contain compacted v3 history, two
 * leases, a user and a v2 key. The data directory also has Raft log entries after its last snapshot: they add a
 * learner, fail to add a second, and remove the first.
 */
@Timeout(120)
class RecordedFormatTest {
    private static final Path RECORDED = Path.of("src/test/resources/format-2");
    private static final String[] FLAGS = {"--name=etcd1", "--max-learners=2", "--feature-gates=LeaseCheckpoint=true"};

    @TempDir
    private Path folder;

    @Test
    void upgradesDataFormatOnlyWhenLearnerIsAddedUnderRaisedLimit() throws Exception {
        unpack();
        try (StartedNode node = StartedNode.alone(folder, FLAGS)) {
            assertWhole(node);
            assertThat(members(node)).doesNotContain("isLearner");
            assertThat(formatOfSnapshot(node)).isEqualTo(DataFormat.TWO);

            assertThat(addLearner(node)).contains("isLearner");
            assertThat(formatOfSnapshot(node)).isEqualTo(DataFormat.THREE);
            assertThat(addLearner(node)).contains("isLearner");
            assertThat(addLearner(node)).contains("too many learner members in cluster");
        }
        try (StartedNode node = StartedNode.alone(folder, "--name=etcd1")) {
            assertWhole(node);
            assertThat(members(node).split("isLearner", -1)).hasSize(3);
        }
    }

    @Test
    void savedSnapshotBootstrapsCluster() throws Exception {
        try (StartedNode node = StartedNode.alone(folder, "--initial-snapshot=" + RECORDED.resolve("saved.snap"))) {
            assertWhole(node);
        }
    }

    @Test
    void snapshotInFormatThreeKeepsLeaseCheckpoint() throws Exception {
        try (InputStream in =
                Files.newInputStream(RECORDED.resolveSibling("format-3").resolve("saved.snap"))) {
            State state = AppliedCodec.read(in, Heap.ofThisProcess()).state();

            assertThat(state.format()).isEqualTo(DataFormat.THREE);
            assertThat(state.v3().leases().byId().values())
                    .extracting(V3Lease::ttlSeconds, V3Lease::checkpointSeconds)
                    .containsExactly(tuple(3600L, 3578L));
        }
    }

    private static void assertWhole(StartedNode node) throws Exception {
        assertThat(node.post("/v3/maintenance/hashkv", "{}").body())
                .contains("\"revision\":\"8\"", "\"hash\":83580622", "\"compact_revision\":\"3\"");
        assertThat(node.post("/v3/lease/timetolive", "{\"ID\":7,\"keys\":true}").body())
                .contains("\"grantedTTL\":\"86400\"", "L2xlYXNlZA==");
        assertThat(node.post("/v3/lease/timetolive", "{\"ID\":8}").body()).contains("\"grantedTTL\":\"43200\"");
        assertThat(node.post("/v3/auth/user/get", "{\"name\":\"ann\"}").body()).contains("readers");
        assertThat(node.get("/v2/keys/old").body()).contains("\"value\":\"v2\"");
    }

    private static String members(StartedNode node) throws Exception {
        return node.post("/v3/cluster/member/list", "{}").body();
    }

    private static String addLearner(StartedNode node) throws Exception {
        String request = "{\"peerURLs\":[\"%s\"],\"isLearner\":true}".formatted(StartedNode.freeUrl());
        return node.post("/v3/cluster/member/add", request).body();
    }

    private DataFormat formatOfSnapshot(StartedNode node) throws Exception {
        Path member = folder.resolve("data").resolve("member");
        String token = Files.readString(member.resolve("admin-token")).strip();
        assertThat(node.post("/e3fx/v1/admin/snapshot", "", "Authorization", "Bearer " + token)
                        .statusCode())
                .isEqualTo(200);
        try (Stream<Path> files = Files.list(member.resolve("snap"));
                InputStream newest = Files.newInputStream(
                        files.max(Comparator.naturalOrder()).orElseThrow())) {
            return AppliedCodec.read(newest, Heap.ofThisProcess()).state().format();
        }
    }

    private void unpack() throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(RECORDED.resolve("data.zip")))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = folder.resolve("data").resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(in, file);
            }
        }
    }
}
