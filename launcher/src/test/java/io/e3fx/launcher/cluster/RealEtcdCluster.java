package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of real etcd members (Debian package etcd-server), against which tests compare e3fx. Its members serve the
 * v2 API and are named like those of a local e3fx cluster.
 */
public final class RealEtcdCluster implements AutoCloseable {
    private static final int MEMBERS = 3;

    private final List<Endpoint> endpoints;
    private final List<Process> processes = new ArrayList<>();

    private RealEtcdCluster(List<Endpoint> endpoints) {
        this.endpoints = endpoints;
    }

    /** Returns whether etcd is on the PATH. */
    public static boolean isInstalled() throws InterruptedException {
        try {
            Process version = new ProcessBuilder("etcd", "--version")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return version.waitFor() == 0;
        } catch (IOException e) {
            return false;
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

    /** Starts the given number of members and waits until all are healthy. */
    public static RealEtcdCluster start(Path folder, int members) throws Exception {
        List<Integer> ports = ClusterFixture.freePorts(2 * members);
        List<Endpoint> endpoints = ports.subList(members, 2 * members).stream()
                .map(port -> Endpoint.parse(url(port)))
                .toList();
        RealEtcdCluster cluster = new RealEtcdCluster(endpoints);
        try {
            Files.createDirectories(folder);
            for (int i = 0; i < members; i++) {
                cluster.processes.add(member(i, folder, ports).start());
            }
            ClusterFixture.await("etcd is healthy", ClusterFixture.TIMEOUT, cluster::isHealthy);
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
        return processes.get(member).pid();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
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

    private static ProcessBuilder member(int index, Path folder, List<Integer> ports) {
        int members = ports.size() / 2;
        String initialMembers = IntStream.range(0, members)
                .mapToObj(i -> name(i) + "=" + url(ports.get(i)))
                .collect(Collectors.joining(","));
        String name = name(index);
        String peer = url(ports.get(index));
        String client = url(ports.get(members + index));
        ProcessBuilder builder = new ProcessBuilder(
                        "etcd",
                        "--enable-v2=true",
                        "--name=" + name,
                        "--data-dir=" + folder.resolve(name),
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--initial-cluster=" + initialMembers,
                        "--log-level=error")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        return builder;
    }

    private static String name(int index) {
        return "etcd" + (index + 1);
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }
}
