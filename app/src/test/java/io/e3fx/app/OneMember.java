package io.e3fx.app;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FailedCalls;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A single-member cluster started outside the app: real etcd or an e3fx member, with the same flags. */
public final class OneMember implements AutoCloseable {

    private static final Duration START = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = 20_000_000;

    private final List<String> program;
    private final Path folder;
    private final int clientPort;
    private final int peerPort = FreePorts.next();
    private final String advertised;
    private final String advertisedPeer;
    private final Optional<Certificates> certificates;
    private Process process;
    private int starts;

    private OneMember(List<String> program, Path folder, int proxyPort) throws IOException {
        this(program, folder, proxyPort, FreePorts.next());
    }

    private OneMember(List<String> program, Path folder, int proxyPort, int clientPort) throws IOException {
        this(program, folder, proxyPort, clientPort, Optional.empty());
    }

    private OneMember(
            List<String> program, Path folder, int proxyPort, int clientPort, Optional<Certificates> certificates)
            throws IOException {
        this(program, folder, proxyPort, clientPort, certificates, Optional.empty());
    }

    private OneMember(
            List<String> program,
            Path folder,
            int proxyPort,
            int clientPort,
            Optional<Certificates> certificates,
            Optional<OneMember> original)
            throws IOException {
        this.advertisedPeer = original.map(member -> member.advertisedPeer).orElse("http://127.0.0.1:" + peerPort);
        this.certificates = certificates;
        this.program = program;
        this.clientPort = clientPort;
        this.folder = folder;
        this.advertised = proxyPort == 0 ? url() : "http://127.0.0.1:" + proxyPort;
        this.process = start();
    }

    /** Starts real etcd with the v2 API enabled. */
    public static OneMember ofEtcd(Path folder) throws IOException {
        return new OneMember(etcd(), folder, 0);
    }

    /** Starts real etcd with only the v3 API, like current releases. */
    public static OneMember ofEtcdWithoutV2(Path folder, String... flags) throws IOException {
        return ofEtcdWithoutV2(folder, 0, flags);
    }

    /** Starts v3-only etcd that advertises {@code advertisedPort}, unless that is 0. */
    public static OneMember ofEtcdWithoutV2(Path folder, int advertisedPort, String... flags) throws IOException {
        List<String> program = new ArrayList<>(List.of(ExternalProgram.ETCD.path(), "--enable-v2=false"));
        program.addAll(List.of(flags));
        return new OneMember(program, folder, advertisedPort);
    }

    /** Starts v3-only etcd that requires client certificates, as in a Kubernetes cluster. */
    public static OneMember ofEtcdWithoutV2(Path folder, Certificates certificates) throws IOException {
        return new OneMember(
                List.of(ExternalProgram.ETCD.path(), "--enable-v2=false"),
                folder,
                0,
                FreePorts.next(),
                Optional.of(certificates));
    }

    /** Starts an e3fx member that requires client certificates. */
    public static OneMember ofOurs(Path folder, Certificates certificates) throws IOException {
        return new OneMember(ours(), folder, 0, FreePorts.next(), Optional.of(certificates));
    }

    /** Starts an e3fx member from the packaged jars. */
    public static OneMember ofOurs(Path folder) throws IOException {
        return new OneMember(ours(), folder, 0);
    }

    /** Starts an e3fx member with additional flags. */
    public static OneMember ofOursWith(Path folder, String... flags) throws IOException {
        List<String> program = new ArrayList<>(ours());
        program.addAll(List.of(flags));
        return new OneMember(program, folder, 0);
    }

    /** Starts one of our members that advertises {@code advertisedPort} but listens on a different port. */
    public static OneMember ofOurs(Path folder, int advertisedPort) throws IOException {
        return new OneMember(ours(), folder, advertisedPort);
    }

    /** Starts a real etcd that advertises {@code advertisedPort} but listens on a different port. */
    public static OneMember ofEtcd(Path folder, int advertisedPort) throws IOException {
        return new OneMember(etcd(), folder, advertisedPort);
    }

    /** Starts a second, independent cluster that has the same cluster ID and member ID as this one. */
    public OneMember twin(Path other) throws IOException {
        return new OneMember(program, other, 0, FreePorts.next(), certificates, Optional.of(this));
    }

    /** The client URL that the member listens on. */
    public String url() {
        return (certificates.isPresent() ? "https" : "http") + "://127.0.0.1:" + clientPort;
    }

    public int port() {
        return clientPort;
    }

    public Path logFile() {
        return folder.resolve("log");
    }

    /** The member's resident memory without the mapped database file. Works only on Linux. */
    public long anonymousBytes() throws IOException {
        return anonymousBytes(process.pid());
    }

    /** Like {@link #anonymousBytes()}, for any process. */
    public static long anonymousBytes(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
                .filter(line -> line.startsWith("RssAnon:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .sum();
    }

    /** Waits until the member is ready. */
    public OneMember awaitReady() throws InterruptedException {
        long deadline = System.nanoTime() + START.toNanos();
        try (V2Client client = new V2Client(List.of(Endpoint.parse(url())), options())) {
            while (true) {
                try {
                    client.version();
                    if (client.health().value() == Health.HEALTHY) {
                        return this;
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                } catch (EtcdException e) {
                    if (System.nanoTime() > deadline || !process.isAlive()) {
                        throw new IllegalStateException("the member does not serve: " + log(), e);
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
    }

    private ClientOptions options() {
        return certificates
                .map(files -> ClientOptions.defaults().withTls(files.context()))
                .orElseGet(ClientOptions::defaults);
    }

    /** Kills the member and restarts it with the same data. */
    public void restart() throws IOException {
        kill();
        process = start();
    }

    /** Stops the member with SIGTERM, so that it commits its database, and restarts it. */
    public void restartGracefully() throws IOException, InterruptedException {
        process.destroy();
        process.waitFor();
        process = start();
    }

    /** Kills the real etcd and starts it again with the same cluster ID and the data of a snapshot. */
    public void restore(Path snapshot) throws IOException, InterruptedException {
        kill();
        Files.move(folder.resolve("data"), folder.resolve("data-before-restore"));
        String peer = "http://127.0.0.1:" + peerPort;
        var _ = Etcdctl.run(List.of(
                "snapshot",
                "restore",
                snapshot.toString(),
                "--name=one",
                "--data-dir=" + folder.resolve("data"),
                "--initial-cluster=one=" + peer,
                "--initial-advertise-peer-urls=" + peer));
        process = start();
    }

    /** Kills the member. Fails if real etcd, never restarted, has counted {@link FailedCalls}. */
    @Override
    public void close() {
        boolean isEtcd = Path.of(program.getFirst()).getFileName().toString().startsWith("etcd");
        try {
            if (isEtcd && starts == 1 && certificates.isEmpty() && process.isAlive()) {
                FailedCalls.assertNone(Endpoint.parseList(url()));
            }
        } finally {
            kill();
        }
    }

    private void kill() {
        process.destroyForcibly();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<String> etcd() {
        return List.of(ExternalProgram.ETCD.path(), "--enable-v2=true");
    }

    private static List<String> ours() throws IOException {
        try {
            return NodeRuntime.find().command(List.of("-Xmx384m"), List.of());
        } catch (ClusterException e) {
            throw new IOException(e);
        }
    }

    private String log() {
        try {
            String text = Files.readString(logFile());
            return text.substring(Math.max(0, text.length() - 2000));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private Process start() throws IOException {
        starts++;
        Files.createDirectories(folder);
        String peer = "http://127.0.0.1:" + peerPort;
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(
                "--name",
                "one",
                "--data-dir",
                folder.resolve("data").toString(),
                "--listen-client-urls",
                url(),
                "--advertise-client-urls",
                advertised,
                "--listen-peer-urls",
                peer,
                "--initial-advertise-peer-urls",
                advertisedPeer,
                "--initial-cluster",
                "one=" + advertisedPeer));
        certificates.ifPresent(files -> command.addAll(files.memberFlags()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                .start();
    }
}
