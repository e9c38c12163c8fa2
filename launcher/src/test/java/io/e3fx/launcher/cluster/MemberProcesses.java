package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * A cluster of real member processes for protocol tests. They exit when this object is closed or the test JVM exits.
 */
public final class MemberProcesses implements AutoCloseable {
    private final ClusterLayout layout;
    private final List<Process> processes = new ArrayList<>();

    private MemberProcesses(ClusterLayout layout) {
        this.layout = layout;
    }

    /**
     * Bootstraps a cluster, and waits until all members are healthy. Also waits until the cluster's own startup writes
     * are applied, so that they do not change the indexes during a test.
     */
    public static MemberProcesses start(Path folder, int count, String... moreFlags) throws Exception {
        List<Integer> free = ClusterFixture.freePorts(2 * count);
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            ports.put("etcd" + (i + 1), new MemberPorts(free.get(2 * i), free.get(2 * i + 1)));
        }
        Files.createDirectories(folder);
        MemberProcesses members = new MemberProcesses(ClusterLayout.of(folder, ClusterRecord.bootstrap(ports)));
        try {
            members.startAll(List.of(moreFlags));
            return members;
        } catch (Exception | AssertionError e) {
            members.close();
            throw e;
        }
    }

    private void startAll(List<String> moreFlags) throws Exception {
        NodeRuntime runtime = NodeRuntime.find();
        for (MemberLayout member : layout.members()) {
            List<String> command =
                    new ArrayList<>(NodeCommand.of(runtime, layout, member).ownedArguments());
            command.addAll(moreFlags);
            processes.add(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(member.logFile().toFile())
                    .start());
        }
        for (MemberLayout member : layout.members()) {
            try (V2Client client = new V2Client(List.of(member.endpoint()))) {
                ClusterFixture.await(
                        member.name() + " is healthy and founded", ClusterFixture.TIMEOUT, () -> isReady(client));
            }
        }
    }

    private static boolean isReady(V2Client client) throws InterruptedException {
        try {
            return client.health().value() == Health.HEALTHY
                    && client.version().value().cluster().equals("3.5.0");
        } catch (EtcdException e) {
            return false;
        }
    }

    /** Returns the client URLs in member order. */
    public List<URI> clientUrls() {
        return layout.members().stream().map(member -> member.endpoint().uri()).toList();
    }

    /** Returns the client URLs, starting with the leader's URL. */
    public List<URI> leaderFirst() throws Exception {
        try (V2Client client = new V2Client(layout.endpoints())) {
            Member leader = client.leader().value().orElseThrow();
            List<URI> urls = new ArrayList<>(clientUrls());
            urls.sort((one, other) -> Boolean.compare(leads(leader, other), leads(leader, one)));
            return urls;
        }
    }

    private static boolean leads(Member leader, URI url) {
        return leader.clientUrls().contains(url);
    }

    /** Returns the process of the member at the given zero-based index. */
    public Process process(int member) {
        return processes.get(member);
    }

    /** Returns the log of the member at the given zero-based index. */
    public String log(int member) throws IOException {
        return Files.readString(layout.members().get(member).logFile());
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
