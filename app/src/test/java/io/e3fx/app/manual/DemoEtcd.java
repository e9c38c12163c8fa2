package io.e3fx.app.manual;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.V3Curl;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.testfx.util.WaitForAsyncUtils;

/** Three members of real etcd for the pictures, with the ports that etcd's guides use on one host. */
final class DemoEtcd implements AutoCloseable {
    private static final int MEMBERS = 3;

    private final List<Process> processes = new ArrayList<>();

    private DemoEtcd() {}

    /** Starts the members with additional flags, and waits until they are ready. */
    static DemoEtcd start(Path folder, String... flags) throws IOException, TimeoutException {
        requireFreePorts();
        DemoEtcd etcd = new DemoEtcd();
        try {
            for (int member = 1; member <= MEMBERS; member++) {
                etcd.startMember(folder, member, List.of(flags));
            }
            WaitForAsyncUtils.waitFor(ProcessDriver.START.toSeconds(), TimeUnit.SECONDS, () -> areReady(folder));
            return etcd;
        } catch (IOException | TimeoutException | RuntimeException e) {
            etcd.close();
            throw e;
        }
    }

    /** Fails if another program has one of the ports, so that the pictures never use someone's cluster. */
    static void requireFreePorts() throws IOException {
        for (int member = 1; member <= MEMBERS; member++) {
            new ServerSocket(clientPort(member), 0, InetAddress.getLoopbackAddress()).close();
        }
    }

    /** The client URL of a member, from 1 to 3. */
    static String url(int member) {
        return "http://127.0.0.1:" + clientPort(member);
    }

    static String urls() {
        return IntStream.rangeClosed(1, MEMBERS).mapToObj(DemoEtcd::url).collect(Collectors.joining(","));
    }

    V3Curl curl() {
        return new V3Curl(url(1), List.of());
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }

    private void startMember(Path folder, int member, List<String> flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ExternalProgram.ETCD.path(),
                "--name=" + name(member),
                "--data-dir=" + folder.resolve(name(member)),
                "--listen-client-urls=" + url(member),
                "--advertise-client-urls=" + url(member),
                "--listen-peer-urls=" + peerUrl(member),
                "--initial-advertise-peer-urls=" + peerUrl(member),
                IntStream.rangeClosed(1, MEMBERS)
                        .mapToObj(each -> name(each) + "=" + peerUrl(each))
                        .collect(Collectors.joining(",", "--initial-cluster=", ""))));
        command.addAll(flags);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(logFile(folder, member).toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        processes.add(builder.start());
    }

    private static boolean areReady(Path folder) throws IOException {
        for (int member = 1; member <= MEMBERS; member++) {
            if (!Files.readString(logFile(folder, member)).contains("ready to serve client requests")) {
                return false;
            }
        }
        return true;
    }

    private static Path logFile(Path folder, int member) {
        return folder.resolve(name(member) + ".log");
    }

    private static String name(int member) {
        return "etcd-" + member;
    }

    private static int clientPort(int member) {
        return member * 10_000 + 2379;
    }

    private static String peerUrl(int member) {
        return "http://127.0.0.1:" + (clientPort(member) + 1);
    }
}
