package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.etcdctl.Relay;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of real etcd that a test can make sick, with the real etcdctl as the judge of its state. Configure it, call
 * {@link #start}, and then inject a fault. Disk faults need strace.
 */
public final class SickEtcd implements AutoCloseable {

    /** A fault that strace injects into the system calls on one file. */
    public enum DiskFault {
        STALLED_FSYNC("member/wal/0000000000000000-0000000000000000.wal", "fdatasync", "delay_exit=20000000"),
        /** The WAL is preallocated, so the database is the first file that cannot grow. */
        FULL("member/snap/db", "pwrite64", "error=ENOSPC");

        private final String file;
        private final String call;
        private final String effect;

        DiskFault(String file, String call, String effect) {
            this.file = file;
            this.call = call;
            this.effect = effect;
        }
    }

    private final RealEtcdCluster cluster;
    private final List<Relay> peerRelays = new ArrayList<>();

    public SickEtcd(Path folder, int members) throws IOException {
        this.cluster = new RealEtcdCluster(folder, members);
    }

    public SickEtcd withFlags(String... flags) {
        for (int i = 0; i < size(); i++) {
            cluster.command(i).addAll(List.of(flags));
        }
        return this;
    }

    /** Restores each member from its own snapshot, as an operator does who mixes up backups. */
    public SickEtcd restoredFrom(Path... snapshots) throws Exception {
        for (int i = 0; i < size(); i++) {
            Stream<String> restore = Stream.of("snapshot", "restore", snapshots[i].toString());
            require(Stream.concat(restore, cluster.bootstrapFlags(i, cluster.peerPorts()).stream())
                    .toArray(String[]::new));
        }
        return this;
    }

    /**
     * Prepares {@link #inject}. Attaching to a running process needs privileges, so strace is there from the start. It
     * affects only a path that does not exist yet. With {@code -D}, the started process is etcd itself.
     */
    public SickEtcd proneTo(DiskFault fault) throws IOException {
        for (int i = 0; i < size(); i++) {
            cluster.command(i)
                    .addAll(
                            0,
                            List.of(
                                    ExternalProgram.STRACE.path(),
                                    "-Dfqq",
                                    "--seccomp-bpf",
                                    "--output=/dev/null",
                                    "--trace-path=" + faultyFile(i),
                                    "--trace=" + fault.call,
                                    "--inject=" + fault.call + ":" + fault.effect));
        }
        return this;
    }

    /** Prepares {@link #dropTrafficTo}, by putting a relay in front of each peer port. */
    public SickEtcd withPeerRelays() throws IOException {
        for (int port : cluster.peerPorts()) {
            peerRelays.add(new Relay(port));
        }
        List<Integer> ports = peerRelays.stream().map(Relay::port).toList();
        for (int i = 0; i < size(); i++) {
            cluster.command(i).addAll(cluster.bootstrapFlags(i, ports));
        }
        return this;
    }

    /** Starts the members, and waits until etcdctl finds them healthy or lists an alarm. */
    public SickEtcd start() throws Exception {
        for (int i = 0; i < size(); i++) {
            cluster.startMember(i);
        }
        ClusterFixture.await("etcd is ready", ClusterFixture.TIMEOUT, () -> isHealthy() || hasAlarm("CORRUPT"));
        return this;
    }

    /** Starts the fault by renaming the member's open file to the path that strace affects. */
    public void inject(DiskFault fault, int member) throws IOException {
        Files.move(cluster.dataDirectory(member).resolve(fault.file), faultyFile(member));
    }

    /** Lets the member send to its peers, but not receive from them. Clients still reach it. */
    public void dropTrafficTo(int member) {
        peerRelays.get(member).discardRequests();
        // A member receives most messages as the response to a request of its own, which names its peer URL.
        String header = "X-Peerurls: http://127.0.0.1:" + peerRelays.get(member).port() + "\r\n";
        peerRelays.forEach(relay -> relay.discardResponsesTo(header));
    }

    public void hang(int member) throws Exception {
        Signals.pause(cluster.pid(member));
    }

    public void kill(int member) {
        cluster.kill(member);
    }

    public void restart(int member) throws IOException {
        cluster.startMember(member);
    }

    public int size() {
        return cluster.endpoints().size();
    }

    public List<Endpoint> endpoints() {
        return cluster.endpoints();
    }

    /** All client URLs, as the value of {@code --endpoints}. */
    public String urls() {
        return endpoints().stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }

    /** The fields of each member's row in {@code etcdctl endpoint status}. */
    private List<List<String>> status() throws Exception {
        return require("endpoint", "status")
                .lines()
                .filter(line -> line.startsWith("http"))
                .map(line -> List.of(line.split(", ", -1)))
                .toList();
    }

    public int leader() throws Exception {
        AtomicInteger leader = new AtomicInteger();
        ClusterFixture.await("a member leads", ClusterFixture.TIMEOUT, () -> {
            leader.set(status().stream().map(row -> row.get(4)).toList().indexOf("true"));
            return leader.get() >= 0;
        });
        return leader.get();
    }

    public String memberId(int member) throws Exception {
        return status().get(member).get(1);
    }

    public boolean isHealthy() throws Exception {
        return etcdctl("endpoint", "health", "--cluster").status() == 0;
    }

    public boolean acceptsPut() throws Exception {
        return etcdctl("put", "/probe", "1").status() == 0;
    }

    public boolean hasAlarm(String kind) throws Exception {
        return etcdctl("alarm", "list").out().contains("alarm:" + kind);
    }

    /** Runs etcdctl, and returns its output if it succeeds. */
    public String require(String... arguments) throws Exception {
        CommandRun run = etcdctl(arguments);
        assertThat(run.status()).as(run.out()).isZero();
        return run.out();
    }

    /** Runs etcdctl on all members. Its errors are part of the output. */
    public CommandRun etcdctl(String... arguments) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(ExternalProgram.ETCDCTL.path(), "--endpoints=" + urls()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandRun(process.waitFor(), out, "");
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        for (Relay relay : peerRelays) {
            relay.close();
        }
    }

    private Path faultyFile(int member) throws IOException {
        return cluster.dataDirectory(member).getParent().toRealPath().resolve("faulty" + member);
    }
}
