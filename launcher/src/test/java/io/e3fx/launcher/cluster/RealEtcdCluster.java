package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FailedCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of real etcd members (Debian package etcd-server), against which tests compare e3fx. Its members serve the
 * v2 API and are named like those of a local e3fx cluster.
 */
public final class RealEtcdCluster implements AutoCloseable {
    private static final int MEMBERS = 3;

    private final Path folder;
    private final List<Integer> peerPorts;
    private final List<Endpoint> endpoints;
    private final List<List<String>> commands = new ArrayList<>();
    private final Map<Integer, Process> processes = new HashMap<>();

    /** Whether the cluster started healthy, and no member was killed or exposed to signals since. */
    private boolean isUndisturbed;

    /** Prepares the members on free ports, without starting them. */
    public RealEtcdCluster(Path folder, int members) throws IOException {
        List<Integer> ports = ClusterFixture.freePorts(2 * members);
        this.folder = Files.createDirectories(folder);
        this.peerPorts = ports.subList(0, members);
        this.endpoints = ports.subList(members, 2 * members).stream()
                .map(port -> Endpoint.parse(url(port)))
                .toList();
        for (int i = 0; i < members; i++) {
            String client = url(ports.get(members + i));
            commands.add(new ArrayList<>(List.of(
                    ExternalProgram.ETCD.path(),
                    "--enable-v2=true",
                    "--listen-peer-urls=" + url(peerPorts.get(i)),
                    "--listen-client-urls=" + client,
                    "--advertise-client-urls=" + client,
                    "--log-level=error")));
            commands.get(i).addAll(bootstrapFlags(i, peerPorts));
        }
    }

    /**
     * Starts three members on free ports and waits until all are healthy.
     *
     * @param folder the directory for their data and logs
     */
    public static RealEtcdCluster start(Path folder) throws Exception {
        return start(folder, MEMBERS);
    }

    /** Starts the given number of members, with additional flags, and waits until all are healthy. */
    public static RealEtcdCluster start(Path folder, int members, String... flags) throws Exception {
        RealEtcdCluster cluster = new RealEtcdCluster(folder, members);
        try {
            for (int i = 0; i < members; i++) {
                cluster.command(i).addAll(List.of(flags));
                cluster.startMember(i);
            }
            ClusterFixture.await("etcd is healthy", ClusterFixture.TIMEOUT, cluster::isHealthy);
            cluster.isUndisturbed = true;
            return cluster;
        } catch (Exception | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    public List<Endpoint> endpoints() {
        return endpoints;
    }

    /** Returns the PID of the member at the given index of {@link #endpoints}. */
    public long pid(int member) {
        isUndisturbed = false;
        return processes.get(member).pid();
    }

    @Override
    public void close() {
        try {
            if (isUndisturbed) {
                isUndisturbed = false;
                FailedCalls.assertNone(endpoints);
            }
        } finally {
            processes.values().forEach(Process::destroyForcibly);
            processes.values().forEach(process -> process.onExit().join());
        }
    }

    /** The member's command line, which may be changed before it starts. A later flag overrides an earlier one. */
    public List<String> command(int member) {
        return commands.get(member);
    }

    /** The flags that {@code etcd} and {@code etcdctl snapshot restore} share, for peers reached at these ports. */
    public List<String> bootstrapFlags(int member, List<Integer> ports) {
        return List.of(
                "--name=" + name(member),
                "--data-dir=" + dataDirectory(member),
                "--initial-advertise-peer-urls=" + url(ports.get(member)),
                IntStream.range(0, ports.size())
                        .mapToObj(i -> name(i) + "=" + url(ports.get(i)))
                        .collect(Collectors.joining(",", "--initial-cluster=", "")));
    }

    public List<Integer> peerPorts() {
        return peerPorts;
    }

    public Path dataDirectory(int member) {
        return folder.resolve(name(member));
    }

    public void startMember(int member) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(member))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name(member) + ".log").toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        processes.put(member, builder.start());
    }

    public void kill(int member) {
        isUndisturbed = false;
        processes.get(member).destroyForcibly().onExit().join();
    }

    private boolean isHealthy() throws InterruptedException {
        try (V2Client client = new V2Client(endpoints)) {
            for (Endpoint endpoint : endpoints) {
                if (client.via(endpoint).health().value() != Health.HEALTHY) {
                    return false;
                }
            }
            return true;
        } catch (EtcdException e) {
            return false;
        }
    }

    private static String name(int index) {
        return "etcd" + (index + 1);
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }
}
