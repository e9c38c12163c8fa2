package io.e3fx.launcher.cluster;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.ports.PortPlan;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.Processes;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The AOT cache for member JVMs. It holds linked classes and the list of methods to compile early (docs/contributing/decisions.md).
 *
 * <p>The file name includes a fingerprint of the jars, so that a stale cache is never used. Java 25 itself detects a
 * different runtime, but not a changed jar.
 *
 * <p>Profiling must stay enabled at run time, or warm reads are less than half as fast.
 */
public final class NodeCache {
    /**
     * The base port of the temporary cluster that is run to train the AOT cache. Other programs are unlikely to use
     * this port.
     */
    private static final int BASE_PORT = 21379;

    private static final int MEMBERS = 3;

    /** A member that records a cache starts very slowly on a busy machine. One that exits is noticed at once. */
    private static final Duration READY_DEADLINE = Duration.ofMinutes(5);

    private static final Duration EXIT_DEADLINE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /**
     * How often the training requests are repeated: enough to load all classes that reads and writes need, including
     * those used only by repeated requests.
     */
    private static final int ROUNDS = 20;

    /**
     * The JVM options for training. Lower compile thresholds put more methods into the cache. The C2 compiler is
     * disabled so that the cache records no C2 compilations. Every member would repeat those right after startup, when
     * CPU time is scarcest.
     */
    private static final List<String> RECORDING =
            List.of("-XX:TieredStopAtLevel=3", "-XX:Tier3InvocationThreshold=60", "-XX:Tier3MinInvocationThreshold=30");

    /** The requests that a member is trained with. */
    @FunctionalInterface
    public interface Traffic {
        /** Sends requests to {@code member}, which is {@code leader} or one of its followers. */
        void send(Endpoint member, Endpoint leader) throws IOException, InterruptedException;
    }

    private final NodeRuntime runtime;
    private final ClusterLayout layout;
    private final List<Process> processes = new ArrayList<>();

    private NodeCache(NodeRuntime runtime, ClusterLayout layout) {
        this.runtime = runtime;
        this.layout = layout;
    }

    /**
     * Creates the cache by starting three members and profiling one of them under {@code traffic}. Blocks.
     *
     * @param runtime the runtime to train
     * @param scratch an empty directory, which the caller must clean up. The members have exited by then.
     * @param warnings receives a message for each step of the training that is skipped
     * @return the runtime with the cache
     * @throws ClusterException if training fails; members then start without a cache, but more slowly
     */
    public static NodeRuntime make(NodeRuntime runtime, Path scratch, Traffic traffic, Consumer<String> warnings)
            throws ClusterException, InterruptedException {
        NodeRuntime without = runtime.withoutCache();
        PortPlan plan = PortPlan.bootstrapping(
                ClusterSpec.of(MEMBERS, BASE_PORT)
                        .initialRecord(Optional.empty())
                        .ports(),
                OtherClusterPorts.NONE,
                PortProbe.ofLoopback());
        ClusterLayout layout = ClusterLayout.of(scratch, ClusterRecord.bootstrap(plan.ports()));
        NodeCache training = new NodeCache(without, layout);
        try {
            Path file = NodeCacheFile.of(runtime.nodeLib(), runtime.javaHome());
            Path output = scratch.resolve("trained" + NodeCacheFile.FILE_SUFFIX);
            AotOutput aot = new AotOutput(output);
            training.start(aot);
            training.train(traffic, warnings);
            training.finish(aot);
            Path folder = NodeCacheFile.folder(runtime.nodeLib());
            deleteCaches(folder);
            // Move to a temporary name first. A move between file systems copies the file, and a starting member must
            // not see a partial copy.
            Path staged = Files.move(output, folder.resolve("node.tmp"), StandardCopyOption.REPLACE_EXISTING);
            AtomicFile.rename(staged, file, StandardCopyOption.ATOMIC_MOVE);
            return runtime.withCache(file);
        } catch (IOException | EtcdException e) {
            throw new ClusterException("cannot create the AOT cache for members: " + e.getMessage(), e);
        } finally {
            Processes.kill(training.processes.stream().map(Process::toHandle).toList());
        }
    }

    /** Deletes the caches of earlier jars, which are never used again and take about 60 MB each. */
    private static void deleteCaches(Path folder) throws IOException {
        try (DirectoryStream<Path> caches =
                Files.newDirectoryStream(folder, NodeCacheFile.FILE_PREFIX + "*" + NodeCacheFile.FILE_SUFFIX)) {
            for (Path cache : caches) {
                Files.delete(cache);
            }
        }
    }

    /**
     * Starts the members. The first one records the AOT cache. The others use only the C1 compiler, which leaves more
     * CPU time for the first.
     */
    private void start(AotOutput aot) throws IOException {
        startTrainee(aot.recordOptions());
        for (MemberLayout member : layout.members().subList(1, MEMBERS)) {
            start(member, List.of("-XX:TieredStopAtLevel=1"));
        }
    }

    private void start(MemberLayout member, List<String> options) throws IOException {
        ProcessBuilder builder = NodeCommand.of(runtime, layout, member).processBuilder();
        List<String> command = builder.command();
        command.addAll(command.indexOf("-jar"), options);
        processes.add(builder.redirectErrorStream(true)
                .redirectOutput(member.logFile().toFile())
                .start());
    }

    private void startTrainee(List<String> options) throws IOException {
        start(
                layout.members().getFirst(),
                Stream.concat(options.stream(), RECORDING.stream()).toList());
    }

    /** Sends the training requests to the first member, once while it is a follower and once while it is the leader. */
    private void train(Traffic traffic, Consumer<String> warnings)
            throws EtcdException, ClusterException, IOException, InterruptedException {
        TrainingSteps steps = new TrainingSteps(this::awaitAllReady, warnings);
        awaitAllReady();
        MemberLayout trainee = layout.members().getFirst();
        for (MemberLayout leader : List.of(layout.members().getLast(), trainee)) {
            steps.run(() -> MemberAdmin.of(leader).takeLeadership());
            steps.run(() -> write(trainee));
            steps.run(() -> traffic.send(trainee.endpoint(), leader.endpoint()));
        }
    }

    private void awaitAllReady() throws ClusterException, IOException, InterruptedException {
        for (MemberLayout member : layout.members()) {
            awaitReady(member);
        }
    }

    /** Stops the first member, and creates the cache from its recording. */
    private void finish(AotOutput aot) throws IOException, InterruptedException {
        awaitExit(processes.getFirst());
        startTrainee(aot.createOptions());
        awaitExit(processes.getLast());
        if (processes.getLast().exitValue() != 0) {
            throw new IOException(
                    String.join(" | ", new LogTail(layout.members().getFirst()).last(3)));
        }
    }

    /** A member stops when its standard input is closed. */
    private static void awaitExit(Process trainee) throws IOException, InterruptedException {
        trainee.getOutputStream().close();
        if (!trainee.waitFor(EXIT_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException("the member used for AOT training did not exit");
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
            client.version();
            client.isReady();
            client.send(Request.parse("GET", "/metrics", Optional.empty()));
            client.deleteRecursively("/training");
        }
        try (V3Client client = new V3Client(List.of(member.endpoint()), ClientOptions.defaults())) {
            for (int i = 0; i < ROUNDS; i++) {
                write(client, Write.put(Key.of("/training"), Bytes.of("value " + i), Ttl.NONE));
                client.exists(TreePath.of("/training").range());
            }
            // Also send the requests with which the app and 'e3fx ps' begin, so that the AOT cache covers them.
            client.members();
            client.stats();
            client.keys().findInTree(TreePath.ROOT);
            write(client, Write.delete(Key.of("/training")));
        }
        MemberAdmin.of(member).faults();
        MemberAdmin.of(member).quota();
    }

    private static void write(V3Client client, Write write) throws EtcdException {
        switch (client.keys().write(write)) {
            case WriteOutcome.Rejected(EtcdException failure) -> throw failure;
            case WriteOutcome.Unknown(EtcdException failure) -> throw failure;
            case WriteOutcome.Applied _, WriteOutcome.Conflict _ -> {}
        }
    }

    private void awaitReady(MemberLayout member) throws ClusterException, IOException, InterruptedException {
        long end = System.nanoTime() + READY_DEADLINE.toNanos();
        try (V2Client client = new V2Client(List.of(member.endpoint()))) {
            while (!isHealthy(client)) {
                if (System.nanoTime() > end || !processes.stream().allMatch(Process::isAlive)) {
                    throw new ClusterException("cannot create the AOT cache for members: " + member.name()
                            + " did not become ready: " + String.join(" | ", new LogTail(member).last(3)));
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
}
