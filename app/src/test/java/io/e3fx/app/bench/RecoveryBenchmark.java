package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.OneMember;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.TxnRequest;
import io.e3fx.snapshot.Wal;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares {@code e3fx recover} on the directory of a killed etcd with restoring the result and starting etcd. All files
 * are in the page cache. Requires {@code etcd}, {@code etcdutl} and GNU {@code time} in the PATH, and free disk space of
 * five times the database. If {@code e3fx.bench.data} names a folder, the data is saved there for the next run.
 */
@EnabledIfSystemProperty(named = "e3fx.command", matches = ".+")
class RecoveryBenchmark {

    private static final long DATABASE_BYTES = Integer.getInteger("e3fx.bench.megabytes", 1000) * 1_000_000L;

    /** The largest value is four times as long. */
    private static final int MIN_VALUE_BYTES = Integer.getInteger("e3fx.bench.valueBytes", 1024);

    private static final int SEGMENTS = 5;
    private static final int WRITERS = 32;
    private static final int MAX_TXN_PUTS = 128;
    private static final String QUOTA = "--quota-backend-bytes=" + (8L << 30);

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @TempDir
    Path folder;

    private final AtomicInteger keyCount = new AtomicInteger();

    @Test
    void comparesRecoveryWithRestoreAndStart() throws Exception {
        Path saved = Path.of(System.getProperty("e3fx.bench.data", folder.toString()));
        Path killed = saved.resolve("data");
        Path earlier = saved.resolve("earlier");
        Path wal = killed.resolve("member/wal");
        Path count = saved.resolve("key-count");
        if (Files.notExists(count)) {
            create(saved, killed, earlier);
            Files.writeString(count, keyCount.toString());
        }
        System.out.printf(
                "database: %,d MB, %s keys; load average %.1f%n",
                Files.size(database(killed)) / 1_000_000,
                Files.readString(count),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());

        double current = recover("current database", killed, wal, folder.resolve("current.db"), 0);
        double replayed = recover("earlier database", earlier, wal, folder.resolve("replayed.db"), 0);
        assertThat(folder.resolve("replayed.db")).hasSize(Files.size(folder.resolve("current.db")));
        double salvaged = recover("damaged database", damagedCopy(killed), wal, folder.resolve("salvaged.db"), 6);
        System.out.printf("salvage / intact: %.2f%n", salvaged / current);
        double etcd = restoreAndStart(folder.resolve("replayed.db"), Long.parseLong(Files.readString(count)));
        System.out.printf("e3fx / etcd: %.2f (current), %.2f (earlier)%n", current / etcd, replayed / etcd);
        for (double seconds : List.of(current, replayed, salvaged)) {
            goals.addRatio(Goal.RECOVERY, seconds, etcd);
        }
    }

    /** Zeroes four pages in the middle of the database. */
    private Path damagedCopy(Path directory) throws IOException {
        Path copy = folder.resolve("damaged");
        Files.createDirectories(database(copy).getParent());
        try (RandomAccessFile file = new RandomAccessFile(
                Files.copy(database(directory), database(copy)).toFile(), "rw")) {
            file.seek(file.length() / 8192 * 4096);
            file.write(new byte[4 * 4096]);
        }
        return copy;
    }

    /** Leaves a killed member with five full segments, and a copy of its database from the start of the first. */
    private void create(Path saved, Path killed, Path earlier) throws Exception {
        Path wal = killed.resolve("member/wal");
        int full = 0;
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(saved, QUOTA, "--max-wals=0");
                V3Client client = client(etcd.awaitReady())) {
            long bytes;
            do {
                fill(client, wal, ++full, putsPerTxn(16 << 10));
                bytes = client.calls()
                        .call(V3Method.STATUS, StatusRequest.getDefaultInstance())
                        .value()
                        .getDbSize();
            } while (bytes * (full + SEGMENTS) / full < DATABASE_BYTES);
            // This commits etcd's batch. Otherwise the killed member's database may end before the segments that are
            // kept.
            client.maintenance().defragment(client.endpoints().getFirst());
        }
        Files.createDirectories(database(earlier).getParent());
        Files.copy(database(killed), database(earlier));
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(saved, QUOTA, "--max-wals=0");
                V3Client client = client(etcd.awaitReady())) {
            fill(client, wal, full + SEGMENTS, putsPerTxn(4 << 10));
        }
        for (Path purged : Wal.files(wal).subList(0, full)) {
            Files.delete(purged);
        }
    }

    private void fill(V3Client client, Path wal, int fullSegments, int putsPerTxn) throws Exception {
        Callable<Object> writer = () -> client.calls().call(V3Method.TXN, puts(putsPerTxn));
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            while (Wal.files(wal).size() <= fullSegments) {
                for (Future<Object> write : threads.invokeAll(Collections.nCopies(4 * WRITERS, writer))) {
                    var _ = write.get();
                }
            }
        }
    }

    private static int putsPerTxn(int minBytes) {
        return Math.clamp(minBytes / MIN_VALUE_BYTES, 1, MAX_TXN_PUTS);
    }

    private TxnRequest puts(int count) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            int number = keyCount.getAndIncrement();
            var random = new SplittableRandom(number);
            byte[] value = new byte[random.nextInt(MIN_VALUE_BYTES, 4 * MIN_VALUE_BYTES)];
            random.nextBytes(value);
            txn.addSuccessBuilder()
                    .setRequestPut(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("/services/group-" + random.nextInt(1000) + "/" + number))
                            .setValue(ByteString.copyFrom(value)));
        }
        return txn.build();
    }

    /** Returns the seconds. The peak memory is that of the largest process, which is the one with the data. */
    private double recover(String name, Path directory, Path wal, Path file, int status) throws Exception {
        long startedAt = System.nanoTime();
        Process process = start(
                System.getProperty("e3fx.command"),
                "recover",
                directory.toString(),
                file.toString(),
                "--wal-dir=" + wal);
        String heap = "";
        while (heap.isEmpty() && !process.waitFor(100, TimeUnit.MILLISECONDS)) {
            heap = process.descendants()
                    .map(child -> List.of(child.info().arguments().orElse(new String[0])))
                    .filter(arguments -> arguments.contains("io.e3fx.node.recovery.RecoveryMain"))
                    .flatMap(List::stream)
                    .filter(argument -> argument.startsWith("-Xmx"))
                    .findAny()
                    .orElse("");
        }
        List<String> output = output(process, status);
        double seconds = secondsSince(startedAt);
        System.out.printf("e3fx, %s: %.1f s, %s, %s%n", name, seconds, heap, output.getLast());
        output.stream().filter(line -> line.startsWith("Replayed")).forEach(System.out::println);
        return seconds;
    }

    private double restoreAndStart(Path file, long expectedCount) throws Exception {
        Path restored = Files.createDirectory(folder.resolve("restored"));
        long startedAt = System.nanoTime();
        var _ = output(
                start(
                        ExternalProgram.ETCDUTL.path(),
                        "snapshot",
                        "restore",
                        file.toString(),
                        "--data-dir=" + restored.resolve("data")),
                0);
        double restoreSeconds = secondsSince(startedAt);
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(restored, QUOTA).awaitReady()) {
            double seconds = secondsSince(startedAt);
            System.out.printf("etcd: restored after %.1f s, healthy after %.1f s%n", restoreSeconds, seconds);
            ByteString all = ByteString.copyFromUtf8("\0");
            var count = RangeRequest.newBuilder().setKey(all).setRangeEnd(all).setCountOnly(true);
            try (V3Client client = client(etcd)) {
                assertThat(client.calls()
                                .call(V3Method.RANGE, count.build())
                                .value()
                                .getCount())
                        .isEqualTo(expectedCount);
            }
            return seconds;
        }
    }

    private static V3Client client(OneMember etcd) {
        return new V3Client(List.of(Endpoint.parse(etcd.url())), ClientOptions.defaults());
    }

    private static Path database(Path directory) {
        return directory.resolve("member/snap/db");
    }

    private static Process start(String... command) throws IOException {
        return new ProcessBuilder(
                        Stream.concat(Stream.of("time", "--format=peak %M KiB, CPU %U + %S s"), Stream.of(command))
                                .toList())
                .redirectErrorStream(true)
                .start();
    }

    private static List<String> output(Process process, int status) throws IOException, InterruptedException {
        List<String> lines = process.inputReader().readAllLines();
        assertThat(process.waitFor()).as("%s", lines).isEqualTo(status);
        return lines;
    }

    private static double secondsSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e9;
    }
}
