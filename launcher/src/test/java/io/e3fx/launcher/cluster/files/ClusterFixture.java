package io.e3fx.launcher.cluster.files;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Helpers for tests with real member processes. */
public final class ClusterFixture {

    /** The timeout for anything that starts processes, allowing for a slow, busy machine. */
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    private ClusterFixture() {}

    /** Prepares a cluster directory that uses free ports instead of the default ones. */
    public static Path prepare(Path folder) throws IOException {
        return prepare(folder, 3);
    }

    /** Prepares a cluster directory for the given number of members on free ports. */
    public static Path prepare(Path folder, int members) throws IOException {
        List<Integer> free = freePorts(2 * members);
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        for (int i = 0; i < members; i++) {
            ports.put("etcd" + (i + 1), new MemberPorts(free.get(2 * i), free.get(2 * i + 1)));
        }
        Files.createDirectories(folder);
        new ClusterFiles(folder).save(ClusterRecord.bootstrap(ports));
        return folder;
    }

    /** Writes enough entries that each member's log can be corrupted in the middle. */
    public static void fillLog(List<Endpoint> endpoints) throws Exception {
        try (V2Client client = new V2Client(endpoints)) {
            for (int i = 0; i < 30; i++) {
                client.set("/filled", "value " + i);
            }
        }
    }

    /**
     * Corrupts an entry near the start of the log, where the corruption cannot be mistaken for a torn write. The member
     * must be stopped.
     */
    public static void corruptLog(Path dataDirectory) throws IOException {
        final int middle = 200;
        List<Path> logs;
        try (Stream<Path> all = Files.walk(dataDirectory)) {
            logs = all.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .filter(file -> file.toFile().length() > middle + 100)
                    .toList();
        }
        if (logs.isEmpty()) {
            throw new AssertionError("no log in " + dataDirectory);
        }
        for (Path log : logs) {
            try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
                file.seek(middle);
                file.write(new byte[] {-1, -1, -1, -1, -1, -1, -1, -1, -1, -1});
            }
        }
    }

    public static void await(String what, Duration deadline, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + deadline.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not within " + deadline + ": " + what);
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    public static List<Integer> freePorts(int count) {
        return Stream.generate(FreePorts::next).limit(count).toList();
    }
}
