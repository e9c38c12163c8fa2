package io.e3fx.launcher.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Member;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.v2.Health;
import io.e3fx.launcher.client.v2.ReadOption;
import io.e3fx.launcher.client.v2.V2Client;
import io.e3fx.launcher.client.v3.V3Client;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The JVM's cache for nodes (JEP 483, 514): classes that are loaded and linked already. With it a member starts in a third of
 * the time. The JVM (25) ignores a cache of another Java runtime, but does not notice when a jar has changed. So the file's
 * name has a fingerprint of the jars, with their times.
 */
public final class NodeCache {
    private static final String START = "node-";
    private static final String END = ".aot";

    /** Ports that no other program expects. */
    private static final int BASE_PORT = 21379;

    private static final int MEMBERS = 3;

    /** Long enough that two sets of jars in one folder are the same by chance once in 2^64. */
    private static final int FINGERPRINT_BYTES = 8;

    private static final Duration READY_DEADLINE = Duration.ofMinutes(1);
    private static final Duration END_DEADLINE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** Enough rounds to load all that a write and a read need, also what is used from the second time on. */
    private static final int ROUNDS = 20;

    /**
     * The cache holds classes only. With profiles (JEP 515) the JVM compiles all that the training ran often as soon as a
     * member starts, which takes more of the processor than the start itself.
     */
    private static final List<String> NO_PROFILES = List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTRecordTraining");

    private final NodeRuntime runtime;
    private final ClusterLayout layout;
    private final List<Trainee> trainees = new ArrayList<>();

    private NodeCache(NodeRuntime runtime, ClusterLayout layout) {
        this.runtime = runtime;
        this.layout = layout;
    }

    /**
     * The file of the cache for just these jars and this Java, beside the jars; it may not exist. The fingerprint has their
     * sizes and their times in whole seconds, which packages keep and the JVM compares, too.
     *
     * @throws IOException when the jars or the Java's classes cannot be read
     */
    static Path file(Path nodeLib, Path javaHome) throws IOException {
        MessageDigest digest = sha256();
        digest.update(System.getProperty("java.vm.version").getBytes(UTF_8));
        List<Path> files = new ArrayList<>(jars(nodeLib));
        files.add(javaHome.resolve("lib").resolve("modules"));
        for (Path file : files) {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            String line = "%n%s %d %d"
                    .formatted(
                            file.getFileName(),
                            attributes.size(),
                            attributes.lastModifiedTime().to(TimeUnit.SECONDS));
            digest.update(line.getBytes(UTF_8));
        }
        String fingerprint = HexFormat.of().formatHex(digest.digest(), 0, FINGERPRINT_BYTES);
        return nodeLib.resolve(START + fingerprint + END);
    }

    private static List<Path> jars(Path nodeLib) throws IOException {
        try (Stream<Path> files = Files.list(nodeLib)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has it", e);
        }
    }

    /**
     * Makes the cache: founds three members in a scratch folder, lets them work for a moment, and keeps what one of them has
     * noted. Takes some ten seconds; blocks.
     *
     * @param runtime the jars; their folder must be writable
     * @param scratch an empty folder, left as it is then
     * @return the runtime with the cache
     * @throws ClusterException when it could not be made; members start without one, only slower
     */
    public static NodeRuntime make(NodeRuntime runtime, Path scratch) throws ClusterException, InterruptedException {
        NodeRuntime without = runtime.withoutCache();
        PortPlan plan = PortPlan.founding(
                ClusterSpec.of(MEMBERS, BASE_PORT).founding(Optional.empty()).ports(),
                OtherClusterPorts.NONE,
                PortProbe.ofLoopback());
        ClusterLayout layout = ClusterLayout.of(scratch, ClusterRecord.founding(plan.ports()));
        NodeCache training = new NodeCache(without, layout);
        try {
            Path file = file(runtime.nodeLib(), runtime.javaHome());
            training.start();
            training.work();
            Path notes = training.first().end();
            deleteCaches(runtime.nodeLib());
            Files.move(notes, file);
            return runtime.withCache(file);
        } catch (IOException | EtcdException e) {
            throw new ClusterException("the nodes' cache was not made: " + e.getMessage(), e);
        } finally {
            training.trainees.forEach(trainee -> trainee.process.destroyForcibly());
        }
    }

    /** Caches of earlier jars are never used again, and each takes about 60 MB. */
    private static void deleteCaches(Path nodeLib) throws IOException {
        try (DirectoryStream<Path> caches = Files.newDirectoryStream(nodeLib, START + "*" + END)) {
            for (Path cache : caches) {
                Files.delete(cache);
            }
        }
    }

    private void start() throws IOException {
        for (MemberLayout member : layout.members()) {
            Path notes = member.logFile().resolveSibling(member.name() + END);
            ProcessBuilder builder = NodeCommand.of(runtime, layout, member).process();
            List<String> command = builder.command();
            int java = command.indexOf(runtime.java().toString());
            command.add(java + 1, "-XX:AOTCacheOutput=" + notes);
            command.addAll(java + 1, NO_PROFILES);
            Process process = builder.redirectErrorStream(true)
                    .redirectOutput(member.logFile().toFile())
                    .start();
            trainees.add(new Trainee(member, process, notes));
        }
    }

    /** Lets every member lead and follow, and hand on its clients' writes. */
    private void work() throws EtcdException, ClusterException, InterruptedException {
        for (Trainee trainee : trainees) {
            awaitReady(trainee.member);
        }
        for (Trainee leader : trainees) {
            MemberAdmin.of(leader.member).lead();
            for (Trainee trainee : trainees) {
                write(trainee.member);
            }
        }
    }

    /** The member with the lowest ID: it stands for election first, and all others wait for that when they start. */
    private Trainee first() throws EtcdException, ClusterException, InterruptedException {
        try (V2Client client = new V2Client(List.of(trainees.getFirst().member.endpoint()))) {
            String first = client.members().value().stream()
                    .min((one, other) -> Long.compareUnsigned(id(one), id(other)))
                    .map(Member::name)
                    .orElse("");
            return trainees.stream()
                    .filter(trainee -> trainee.member.name().equals(first))
                    .findAny()
                    .orElseThrow(() -> new ClusterException("the nodes' cache was not made: no members"));
        }
    }

    private static void write(MemberLayout member) throws EtcdException, InterruptedException {
        try (V2Client client = new V2Client(List.of(member.endpoint()))) {
            for (int i = 0; i < ROUNDS; i++) {
                client.set("/training/" + i % 10, "value " + i);
                client.get("/training", ReadOption.RECURSIVE, ReadOption.QUORUM);
            }
            client.createInOrder("/training/queue", "job", Ttl.NONE);
            client.members();
            client.stats();
            client.deleteRecursively("/training");
        }
        try (V3Client client = new V3Client(List.of(member.endpoint()), ClientOptions.defaults())) {
            for (int i = 0; i < ROUNDS; i++) {
                client.write(new Write.Set(Key.of("/training"), Bytes.of("value " + i), Ttl.NONE));
                client.exists(Key.of("/training"));
            }
            client.write(new Write.Delete(Key.of("/training")));
        }
    }

    private static long id(Member member) {
        return Long.parseUnsignedLong(member.id(), 16);
    }

    private void awaitReady(MemberLayout member) throws ClusterException, InterruptedException {
        long end = System.nanoTime() + READY_DEADLINE.toNanos();
        try (V2Client client = new V2Client(List.of(member.endpoint()))) {
            while (!isHealthy(client)) {
                if (System.nanoTime() > end || !trainees.stream().allMatch(trainee -> trainee.process.isAlive())) {
                    throw new ClusterException("the nodes' cache was not made: "
                            + member.name()
                            + " did not serve, see "
                            + member.logFile());
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
            }
        }
    }

    private static boolean isHealthy(V2Client client) throws InterruptedException {
        try {
            return client.health().value() == Health.HEALTHY;
        } catch (EtcdException e) {
            return false;
        }
    }

    /** A member that takes notes: one process and the file that it makes of them when it ends. */
    private record Trainee(MemberLayout member, Process process, Path notes) {
        /** Ends the member by the end of its standard input; it writes its notes then. */
        Path end() throws IOException, InterruptedException {
            process.getOutputStream().close();
            if (!process.waitFor(END_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("the member that took notes does not end");
            }
            return notes;
        }
    }
}
