package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Three e3fx or etcd member processes with the settings of {@code e3fx up}, for benchmarks. No method waits for them to
 * become ready.
 */
public final class StartedMembers implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final int STOPPING_SECONDS = 5;

    private final ClusterLayout layout;
    private final List<ProcessBuilder> commands = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    private StartedMembers(ClusterLayout layout) {
        this.layout = layout;
    }

    public enum Program {
        E3FX,
        ETCD
    }

    /** Starts the members on free ports without delay between them. Their output goes to files in {@code folder}. */
    public static StartedMembers start(Program program, Path folder) throws ClusterException, IOException {
        List<Integer> free = ClusterFixture.freePorts(2 * MEMBERS);
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        for (int i = 0; i < MEMBERS; i++) {
            ports.put("etcd" + (i + 1), new MemberPorts(free.get(2 * i), free.get(2 * i + 1)));
        }
        Files.createDirectories(folder);
        StartedMembers members = new StartedMembers(ClusterLayout.of(folder, ClusterRecord.bootstrap(ports)));
        for (MemberLayout member : members.layout.members()) {
            members.commands.add(command(program, members.layout, member));
        }
        members.startAll();
        return members;
    }

    private static ProcessBuilder command(Program program, ClusterLayout layout, MemberLayout member)
            throws ClusterException {
        List<String> ours = NodeCommand.of(NodeRuntime.find(), layout, member).arguments();
        List<String> command = new ArrayList<>();
        switch (program) {
            case E3FX -> command.addAll(ours);
            case ETCD -> {
                command.addAll(List.of(ExternalProgram.ETCD.path(), "--enable-v2=true", "--log-level=error"));
                command.addAll(ours.subList(ours.indexOf("--name"), ours.size()));
                command.remove("--auto-compaction-near-quota");
            }
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(member.logFile().toFile()));
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        return builder;
    }

    public List<Endpoint> endpoints() {
        return layout.endpoints();
    }

    public List<Long> pids() {
        return processes.stream().map(Process::pid).toList();
    }

    /** Starts all members that were stopped or killed. */
    public void startAll() throws IOException {
        for (int i = 0; i < MEMBERS; i++) {
            if (processes.size() == i) {
                processes.add(commands.get(i).start());
            } else if (!processes.get(i).isAlive()) {
                processes.set(i, commands.get(i).start());
            }
        }
    }

    /**
     * Stops all members, and kills any that has not exited after a timeout. This is needed for etcd, whose last member
     * hangs while waiting for its stopped peers.
     */
    public void stopAll() throws InterruptedException {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            if (!process.waitFor(STOPPING_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().onExit().join();
            }
        }
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
