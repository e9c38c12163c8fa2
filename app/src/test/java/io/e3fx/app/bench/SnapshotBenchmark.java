package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.session.SnapshotSession;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.messages.KeyValue;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.SnapshotStream;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the time until a large snapshot can be browsed, comparing opening it in the app with restoring it and
 * starting etcd. Both read the file from the page cache. Requires {@code etcdutl} and {@code etcd} in the PATH, and
 * free disk space of twice the file's size.
 */
class SnapshotBenchmark {

    private static final int FILE_MB = Integer.getInteger("e3fx.bench.megabytes", 2000);
    private static final int KEYS = FILE_MB * 500;
    private static final int KEYS_PER_DIRECTORY = 1000;

    /** Sized so that two key-value pairs fill a 4 KiB database page. */
    private static final int VALUE_BYTES = 1900;

    private static final Duration DEADLINE = Duration.ofMinutes(10);

    @TempDir
    Path folder;

    @Test
    void measuresTimeToFirstRead() throws Exception {
        Path file = folder.resolve("snapshot.db");
        var noAuth = new SnapshotInfo.Auth(false, 1, List.of(), List.of());
        var info = new SnapshotInfo(KEYS + 1L, 0, List.of(), noAuth, 1, 1, "3.5.0");
        Files.copy(
                new SnapshotStream(
                        info,
                        () -> IntStream.range(0, KEYS)
                                .mapToObj(SnapshotBenchmark::change)
                                .iterator()),
                file);
        System.out.printf("snapshot: %,d MB, %,d keys%n", Files.size(file) / 1_000_000, KEYS);

        // Use a separate JVM, to limit the heap and to start cold as the app does.
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        System.out.print(run(
                java,
                "-Xmx512m",
                "@target/lib/tuning.options",
                "--sun-misc-unsafe-memory-access=allow",
                "-De3fx.bench.megabytes=" + FILE_MB,
                "-cp",
                System.getProperty("java.class.path"),
                Browse.class.getName(),
                file.toString()));
        restoreAndStartEtcd(file);
    }

    private void restoreAndStartEtcd(Path file) throws IOException, InterruptedException {
        String data = "--data-dir=" + folder.resolve("data");
        String client = "http://127.0.0.1:" + FreePorts.next();
        String peer = "http://127.0.0.1:" + FreePorts.next();
        String cluster = "--initial-cluster=default=" + peer;
        String advertised = "--initial-advertise-peer-urls=" + peer;
        long startedAt = System.nanoTime();
        var _ = run(ExternalProgram.ETCDUTL.path(), "snapshot", "restore", file.toString(), data, cluster, advertised);
        double restored = secondsSince(startedAt);
        Process etcd = new ProcessBuilder(
                        ExternalProgram.ETCD.path(),
                        data,
                        cluster,
                        advertised,
                        "--listen-peer-urls=" + peer,
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--quota-backend-bytes=" + (8L << 30))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("etcd.log").toFile())
                .start();
        try {
            // etcd may still be starting, but one attempt is enough. It accepts the connection while it loads its
            // index, and etcdctl waits for the response.
            assertThat(run(
                            ExternalProgram.ETCDCTL.path(),
                            "--endpoints=" + client,
                            "--dial-timeout=" + DEADLINE.toSeconds() + "s",
                            "--command-timeout=" + DEADLINE.toSeconds() + "s",
                            "get",
                            "--keys-only",
                            key(0)))
                    .contains(key(0));
            System.out.printf(
                    "etcd: restored after %.1f s, first read after %.1f s%n", restored, secondsSince(startedAt));
        } finally {
            etcd.destroyForcibly().waitFor();
        }
    }

    private static Change change(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(number).nextBytes(value);
        long revision = number + 2L;
        // Multiplying by a prime shuffles the keys, while still writing each key once.
        KeyValue kv = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key((int) (number * 1_000_003L % KEYS))))
                .setValue(ByteString.copyFrom(value))
                .setCreateRevision(revision)
                .setModRevision(revision)
                .setVersion(1)
                .build();
        return new Change(kv, 0, false);
    }

    private static String key(int number) {
        return "/services/group-" + number / KEYS_PER_DIRECTORY + "/instance-" + number;
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static double secondsSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e9;
    }

    /** Opens the file as the app does, and lists three levels of the tree. */
    static final class Browse {

        private Browse() {}

        public static void main(String[] arguments) throws IOException, EtcdException, InterruptedException {
            long startedAt = System.nanoTime();
            try (SnapshotSession session = SnapshotSession.open(
                    Path.of(arguments[0]), Backup.NEWEST, TreePath.SLASH, Scheduler.SYSTEM, _ -> {})) {
                double opened = secondsSince(startedAt);
                for (TreePath path : List.of(
                        TreePath.ROOT,
                        TreePath.of("/services"),
                        TreePath.of("/services/group-0"),
                        TreePath.of(key(0)))) {
                    assertThat(session.keys().list(path, new Children()).node()).isPresent();
                }
                double listed = secondsSince(startedAt);
                assertThat(session.summary().keyCount()).isEqualTo(KEYS);
                System.gc();
                Runtime jvm = Runtime.getRuntime();
                System.out.printf(
                        "e3fx: opened after %.1f s, listed after %.1f s, heap %d of %d MiB%n",
                        opened, listed, (jvm.totalMemory() - jvm.freeMemory()) >> 20, jvm.maxMemory() >> 20);
            }
        }
    }

    /** Accepts all children, and discards them. */
    private static final class Children implements Listing {
        @Override
        public void begin() {}

        @Override
        public void child(KeyNode child) {}

        @Override
        public void received(long bytes) {}
    }
}
