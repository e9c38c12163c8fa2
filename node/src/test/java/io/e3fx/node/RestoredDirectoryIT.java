package io.e3fx.node;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static io.e3fx.testkit.ExternalProgram.ETCDUTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.e3fx.files.Folders;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.Wal;
import io.e3fx.testkit.Needs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts members on the directories that the real {@code snapshot restore} writes. */
@Timeout(120)
@Needs({ETCD, ETCDCTL})
@Tag("extended")
class RestoredDirectoryIT {
    @TempDir
    static Path shared;

    @TempDir
    Path folder;

    private final List<String> peers = List.of(StartedNode.freeUrl(), StartedNode.freeUrl(), StartedNode.freeUrl());

    /** Saves snapshots in which the key {@code a} is "old" and "new", and one with auth and a lease. */
    @BeforeAll
    static void saveSnapshots() throws Exception {
        String url = StartedNode.freeUrl();
        Process etcd = startEtcd(shared.resolve("data"), url);
        try {
            awaitReady(etcd);
            for (String value : List.of("old", "new")) {
                ctl(url, "put", "a", value);
                ctl(url, "snapshot", "save", shared.resolve(value).toString());
            }
            ctl(
                    url,
                    "put",
                    "leased",
                    "1",
                    "--lease=" + ctl(url, "lease", "grant", "600").split(" ", -1)[1]);
            ctl(url, "user", "add", "root:secret");
            ctl(url, "auth", "enable");
            ctl(
                    url,
                    "--user=root:secret",
                    "snapshot",
                    "save",
                    shared.resolve("auth").toString());
        } finally {
            etcd.destroyForcibly().waitFor();
        }
    }

    @Test
    void servesRestoreUnderAnyNameAndKeepsEtcdFiles() throws Exception {
        Path data = restore("auth", "data", "--initial-cluster-token=unknown-to-the-member");
        Map<Path, Long> before = checksums(data);
        Wal wal = Wal.read(data.resolve("member/wal"), _ -> {});

        try (StartedNode node = StartedNode.alone(folder, "--name=other", "--initial-cluster-state=existing")) {
            assertThat(node.post("/v3/kv/range", "{\"key\":\"YQ==\"}").body()).contains("user name is empty");
            assertThat(ctl(url(node), "--user=root:secret", "get", "leased", "-w", "fields"))
                    .contains(Long.toUnsignedString(wal.clusterId()), Long.toUnsignedString(wal.memberId()))
                    .contains("\"Revision\" : 4", "\"Lease\"")
                    .doesNotContain("\"Lease\" : 0");
            assertThat(ctl(url(node), "--user=root:secret", "member", "list")).contains(", other, ");
            ctl(url(node), "--user=root:secret", "put", "a", "later");
        }
        try (StartedNode node = StartedNode.alone(folder)) {
            assertThat(ctl(url(node), "--user=root:secret", "get", "a")).contains("later");
        }
        assertThat(checksums(data)).containsAllEntriesOf(before);
    }

    @Test
    @Tag("long")
    void restoredMembersStartAtDifferentTimesAndAcceptNewMember() throws Exception {
        for (int index = 0; index < 3; index++) {
            restoreMember("new", index);
        }
        try (StartedNode first = start(0);
                StartedNode second = start(1).awaitReady()) {
            ctl(url(first.awaitReady()), "put", "b", "later");
            try (StartedNode third = start(2).awaitReady()) {
                assertThat(ctl(url(third), "get", "a", "c")).isEqualTo("a\nnew\nb\nlater\n");
            }
            Folders.delete(folder.resolve("m2"));
            assertThatIOException()
                    .isThrownBy(() -> start(2, memberFlags(2)))
                    .withMessageContaining("remove this member");
            Folders.delete(folder.resolve("m2"));
            restoreMember("new", 2);
            assertThatIOException().isThrownBy(() -> start(2)).withMessageContaining("already been bootstrapped");

            long id = Wal.read(folder.resolve("m2/member/wal"), _ -> {}).memberId();
            ctl(url(second), "member", "remove", Long.toHexString(id));
            ctl(url(second), "member", "add", "m2", "--peer-urls=" + peers.get(2));
            Folders.delete(folder.resolve("m2"));
            for (int run = 0; run < 2; run++) {
                try (StartedNode joined = start(2, memberFlags(2).getFirst(), "--initial-cluster-state=existing")
                        .awaitReady()) {
                    assertThat(ctl(url(joined), "get", "a", "c")).isEqualTo("a\nnew\nb\nlater\n");
                }
            }
        }
    }

    @Test
    @Tag("long")
    void membersFromDifferentSnapshotsNeverFormCluster() throws Exception {
        restoreMember("new", 0);
        restoreMember("new", 1);
        restoreMember("old", 2);
        try (StartedNode _ = start(0)) {
            assertThatIOException()
                    .isThrownBy(() -> start(2))
                    .withMessageContaining("not restored from the same snapshot");
        }
        // Members that cannot reach each other on their first start pass that check.
        start(2).close();
        start(1).close();
        try (StartedNode odd = start(2);
                StartedNode first = start(0);
                StartedNode _ = start(1).awaitReady()) {
            ctl(url(first.awaitReady()), "put", "b", "later");
            assertThat(ctl(url(first), "get", "a")).contains("new");
            assertThat(ctl(url(first), "member", "list").lines().filter(line -> line.contains(", m2, ")))
                    .singleElement()
                    .asString()
                    .doesNotContain(url(odd));
            assertThat(odd.get("/metrics").body()).contains("etcd_server_has_leader 0");
        }
    }

    @Test
    @Tag("long")
    void rejectedFlagsLeaveDirectoryUsableByEtcd() throws Exception {
        restoreMember("new", 0);
        assertThatIOException().isThrownBy(() -> start(0, "--name=m1")).withMessageContaining("belongs to member m0");
        assertThatIOException()
                .isThrownBy(() -> start(0, "--force-new-cluster"))
                .withMessageContaining("only this member");
        assertThat(folder.resolve("m0/member/wal").resolve(DataDirectory.SUPERSEDED))
                .doesNotExist();
    }

    @Test
    @Tag("long")
    void rejectsDirectoriesOnWhichEtcdHasRun() throws Exception {
        Path restored = restore("new", "data");
        Process etcd = startEtcd(restored, StartedNode.freeUrl());
        try {
            awaitReady(etcd);
            assertThatIOException()
                    .isThrownBy(() -> StartedNode.alone(folder))
                    .withMessageContaining("etcd is running");
        } finally {
            etcd.destroyForcibly().waitFor();
        }
        for (Path parent : List.of(folder, shared)) {
            Map<Path, Long> before = checksums(parent.resolve("data"));
            assertThatIOException()
                    .isThrownBy(() -> StartedNode.alone(parent))
                    .withMessageContainingAll("etcd has run on it", "e3fx recover " + parent.resolve("data"))
                    .withMessageNotContaining("\n");
            assertThat(checksums(parent.resolve("data"))).isEqualTo(before);
        }
    }

    @Test
    @Tag("long")
    void neitherEtcdNorRecoveryReadsSupersededFiles() throws Exception {
        String walDir = "--wal-dir=" + folder.resolve("log");
        Path data = restore("old", "data", walDir);
        assertThatIOException().isThrownBy(() -> StartedNode.alone(folder)).withMessageContaining("check --wal-dir");
        try (StartedNode node = StartedNode.alone(folder, walDir)) {
            ctl(url(node), "put", "a", "later");
        }

        for (String flag : List.of(walDir, "--name=default")) {
            Process etcd = startEtcd(data, StartedNode.freeUrl(), flag);
            try {
                assertThat(outputUntilReady(etcd))
                        .contains("e3fx-has-newer-data")
                        .doesNotContain("ready to serve");
            } finally {
                etcd.destroyForcibly().waitFor();
            }
        }
        Path archive = folder.resolve("data.tar");
        run(List.of("tar", "-cf", archive.toString(), "-C", folder.toString(), "data"));
        for (Path path : List.of(data, data.resolve("member/snap/db"), archive)) {
            assertThatIOException()
                    .isThrownBy(() -> SnapshotFile.open(path, _ -> {}))
                    .withMessageContaining("belongs to an e3fx member");
            assertThatIOException()
                    .isThrownBy(() -> DataDirectory.open(path, _ -> {}))
                    .isInstanceOfSatisfying(
                            SnapshotException.class,
                            e -> assertThat(e.reason()).isEqualTo(SnapshotException.Reason.SUPERSEDED));
        }
        try (StartedNode node = StartedNode.alone(folder, walDir)) {
            assertThat(ctl(url(node), "get", "a")).contains("later");
        }
    }

    @Test
    @Tag("long")
    void rejectsRestoreCopiedOverMemberData() throws Exception {
        Path data = restore("new", "data");
        StartedNode.alone(folder).close();
        Path database = data.resolve("member/snap/db");
        Files.copy(restore("old", "other").resolve("member/snap/db"), database, StandardCopyOption.REPLACE_EXISTING);
        assertThatIOException().isThrownBy(() -> StartedNode.alone(folder)).withMessageContaining("other than the one");

        Files.delete(database);
        try (StartedNode node = StartedNode.alone(folder)) {
            assertThat(ctl(url(node), "get", "a")).contains("new");
        }
        Folders.delete(data);
        restore("old", "data");
        try (StartedNode node = StartedNode.alone(folder)) {
            assertThat(ctl(url(node), "get", "a")).contains("old");
        }
    }

    @Test
    @Tag("long")
    void finishesInterruptedFirstStartButNeverStartsOver() throws Exception {
        Path member = restore("new", "data").resolve("member");
        Path log = member.resolve("wal").resolve(DataDirectory.SUPERSEDED);
        for (boolean hasIdentity : List.of(false, true)) {
            StartedNode.alone(folder).close();
            // Leave what a crash leaves just before or after the identity is written.
            try (Stream<Path> files = Stream.concat(Files.list(member), Files.list(log))) {
                for (Path file : files.toList()) {
                    String name = file.getFileName().toString();
                    if (!name.matches("snap|wal|lock|owner|README" + (hasIdentity ? "|identity" : ""))) {
                        Folders.delete(file);
                    }
                }
            }
        }
        try (StartedNode node = StartedNode.alone(folder)) {
            assertThat(ctl(url(node), "get", "a")).contains("new");
        }

        Files.move(log, folder.resolve("lost"));
        assertThatIOException().isThrownBy(() -> StartedNode.alone(folder)).withMessageContaining("is missing from");
        Files.delete(member.resolve("identity"));
        assertThatIOException()
                .isThrownBy(() -> StartedNode.alone(folder))
                .withMessageContaining("identity is missing");
    }

    private StartedNode start(int index, String... flags) throws Exception {
        return start(index, List.of(flags));
    }

    /** Starts a member, by default without any {@code --initial-*} flag. */
    private StartedNode start(int index, List<String> flags) throws Exception {
        String clients = StartedNode.freeUrl();
        List<String> all = new ArrayList<>(List.of(
                "--name=m" + index,
                "--data-dir=" + folder.resolve("m" + index),
                "--listen-peer-urls=" + peers.get(index),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--strict-reconfig-check=false"));
        all.addAll(flags);
        return new StartedNode(all, Map.of());
    }

    private List<String> memberFlags(int index) {
        return List.of(
                "--initial-cluster=m0=%s,m1=%s,m2=%s".formatted(peers.toArray()),
                "--initial-advertise-peer-urls=" + peers.get(index),
                "--initial-cluster-token=restored",
                "--name=m" + index);
    }

    private void restoreMember(String snapshot, int index) throws Exception {
        restore(snapshot, "m" + index, memberFlags(index).toArray(String[]::new));
    }

    private Path restore(String snapshot, String name, String... flags) throws Exception {
        Path data = folder.resolve(name);
        String tool = (ETCDUTL.isInstalled() ? ETCDUTL : ETCDCTL).path();
        run(List.of(tool, "snapshot", "restore", shared.resolve(snapshot).toString(), "--data-dir=" + data), flags);
        return data;
    }

    private static Process startEtcd(Path data, String url, String... flags) throws IOException {
        return launch(
                List.of(
                        ETCD.path(),
                        "--data-dir=" + data,
                        "--listen-peer-urls=" + StartedNode.freeUrl(),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--bcrypt-cost=4"),
                flags);
    }

    private static void awaitReady(Process etcd) throws IOException {
        assertThat(outputUntilReady(etcd)).contains("ready to serve");
    }

    private static String outputUntilReady(Process etcd) throws IOException {
        BufferedReader lines = etcd.inputReader();
        StringBuilder output = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            output.append(line).append('\n');
            if (line.contains("ready to serve")) {
                break;
            }
        }
        return output.toString();
    }

    private static String url(StartedNode node) {
        return "http://127.0.0.1:" + node.port();
    }

    private static String ctl(String url, String... arguments) throws Exception {
        return run(
                List.of(ETCDCTL.path(), "--endpoints=" + url, "--dial-timeout=30s", "--command-timeout=30s"),
                arguments);
    }

    private static String run(List<String> command, String... arguments) throws Exception {
        Process process = launch(command, arguments);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static Process launch(List<String> command, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(command.stream(), Stream.of(arguments)).toList());
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        return builder.redirectErrorStream(true).start();
    }

    private static Map<Path, Long> checksums(Path data) throws IOException {
        Map<Path, Long> checksums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                var out = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C());
                if (Files.isRegularFile(file)) {
                    Files.copy(file, out);
                }
                checksums.put(file, out.getChecksum().getValue());
            }
        }
        return checksums;
    }
}
