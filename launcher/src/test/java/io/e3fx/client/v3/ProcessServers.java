package io.e3fx.client.v3;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.messages.MemberAddRequest;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FailedCalls;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of etcd or e3fx member processes. Both kinds are started with the same flags. */
final class ProcessServers extends Servers {

    private final List<String> program;
    private final Path folder;
    private final List<String> peerUrls = new ArrayList<>();
    private final Map<Endpoint, Process> processes = new HashMap<>();

    private ProcessServers(List<String> program, Path folder) {
        super(ClientOptions.defaults());
        this.program = program;
        this.folder = folder;
    }

    static Servers ours(Path folder) throws Exception {
        return new ProcessServers(
                NodeRuntime.find().command(List.of("-Xmx384m", "-XX:TieredStopAtLevel=1"), List.of()), folder);
    }

    static Servers etcd(Path folder) throws InterruptedException {
        return new ProcessServers(List.of(ExternalProgram.ETCD.path(), "--enable-v2=true"), folder);
    }

    @Override
    boolean isRealEtcd() {
        return Path.of(program.getFirst()).getFileName().toString().startsWith("etcd");
    }

    @Override
    List<Endpoint> launch(int size) throws IOException {
        Stream.generate(ProcessServers::freeUrl).limit(size).forEach(peerUrls::add);
        List<Endpoint> members = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            members.add(startMember(i, "new"));
        }
        return members;
    }

    @Override
    Endpoint addLearner() throws Exception {
        peerUrls.add(freeUrl());
        var request = MemberAddRequest.newBuilder()
                .addPeerURLs(peerUrls.getLast())
                .setIsLearner(true)
                .build();
        V3Calls calls = v3(options()).calls();
        // Retry, because etcd rejects new members until its peers have been connected for five seconds.
        await(
                "the learner is added",
                () -> calls.call(V3Method.MEMBER_ADD, request).value().hasMember());
        return startMember(peerUrls.size() - 1, "existing");
    }

    private Endpoint startMember(int index, String state) throws IOException {
        String name = "m" + index;
        String url = freeUrl();
        String initialCluster = IntStream.range(0, peerUrls.size())
                .mapToObj(i -> "m" + i + "=" + peerUrls.get(i))
                .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(
                "--name=" + name,
                "--data-dir=" + folder.resolve(name),
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=" + peerUrls.get(index),
                "--initial-advertise-peer-urls=" + peerUrls.get(index),
                "--initial-cluster=" + initialCluster,
                "--initial-cluster-state=" + state,
                "--bcrypt-cost=4"));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        Files.createDirectories(folder).resolve(name + ".log").toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        Endpoint endpoint = Endpoint.parse(url);
        processes.put(endpoint, builder.start());
        return endpoint;
    }

    private static String freeUrl() {
        return "http://127.0.0.1:" + FreePorts.next();
    }

    @Override
    void reset() throws Exception {
        if (isRealEtcd() && processes.values().stream().allMatch(Process::isAlive)) {
            FailedCalls.assertNone(endpoints());
        }
        super.reset();
    }

    @Override
    void destroy(Endpoint member) {
        processes.get(member).destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        super.close();
        processes.keySet().forEach(this::destroy);
    }
}
