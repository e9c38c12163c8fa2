package io.e3fx.app.ssh;

import io.e3fx.app.ssh.SshFailure.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One {@code ssh -N -D} process, from its start to its exit. Used once, by one thread; interruption stops the process. */
final class SshAttempt {

    /** Used instead of ssh's ConnectTimeout, which keeps running while the user answers a jump host's prompt. */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_LINES = 20;

    /**
     * A shell script that stops ssh when the app's end of the pipe closes, even if the app was killed with SIGKILL. It
     * is needed because {@code ssh -N} ignores its standard input.
     */
    private static final String WATCHDOG = "trap '' INT HUP; read -r line; kill \"$1\"; rm -r \"$2\"";

    /** Overrides the ssh_config(5) options that would break the tunnel. The user's login options are left alone. */
    private static final List<String> OVERRIDES = List.of(
            // Older ssh versions reject some of the options below, so ignore unknown options. The wildcard is needed
            // because this setting replaces the user's own IgnoreUnknown list.
            "IgnoreUnknown=*",
            "ServerAliveInterval=10",
            "ServerAliveCountMax=3",
            // A shared connection or a background process would keep the forwarding open after this ssh process exits.
            "ControlPath=none",
            "ForkAfterAuthentication=no",
            // ClearAllForwardings=yes would also remove our -D forwarding.
            "ClearAllForwardings=no",
            // The port of a LocalForward in the user's configuration may already be in use by another ssh session.
            "ExitOnForwardFailure=no",
            // A timeout would close an idle watch.
            "ChannelTimeout=none",
            "RemoteCommand=none",
            "RequestTTY=no",
            "Tunnel=no",
            // The app parses ssh's output, so the log level must be fixed.
            "LogLevel=INFO",
            "LogVerbose=none");

    private final List<String> program;
    private final SshHost host;
    private final SshPrompt.Handler prompts;
    private final Consumer<InetSocketAddress> onReady;
    private final String readyLine = "ready-" + UUID.randomUUID();

    private final List<String> lastLines = new ArrayList<>();
    private boolean hasPrompted;
    private boolean isReady;

    /**
     * Whether the user's {@code AddressFamily inet6} prevented ssh from listening on 127.0.0.1. The option is
     * overridden only in that case, because other users need {@code AddressFamily inet} to reach their hosts.
     */
    private boolean needsIpv4;

    /** {@code onReady} receives the address of the SOCKS proxy after the login. */
    SshAttempt(List<String> program, SshHost host, SshPrompt.Handler prompts, Consumer<InetSocketAddress> onReady) {
        this.program = program;
        this.host = host;
        this.prompts = prompts;
        this.onReady = onReady;
    }

    /** Whether the user was prompted and the login still failed. */
    boolean hasUnsuccessfulPrompt() {
        return hasPrompted && !isReady;
    }

    /** Blocks for as long as the tunnel is up. */
    SshFailure run() throws InterruptedException {
        SshFailure failure = runOnce();
        return needsIpv4 && !isReady ? runOnce() : failure;
    }

    private SshFailure runOnce() throws InterruptedException {
        lastLines.clear();
        try {
            if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
                return run(Optional.empty());
            }
            try (Askpass askpass = new Askpass()) {
                return run(Optional.of(askpass));
            }
        } catch (IOException e) {
            return new SshFailure(host, Kind.DISCONNECTED, String.valueOf(e.getMessage()));
        } catch (RuntimeException defect) {
            // Treat this like a dropped connection, so that it is reported and retried. Otherwise the tunnel would stay
            // "connecting".
            return new SshFailure(host, Kind.DISCONNECTED, defect.toString());
        }
    }

    private SshFailure run(Optional<Askpass> askpass) throws IOException, InterruptedException {
        InetSocketAddress socks = freeAddress();
        ProcessBuilder builder = new ProcessBuilder(command(socks, askpass.isPresent())).redirectErrorStream(true);
        askpass.ifPresent(present -> builder.environment().putAll(present.environment()));
        Process ssh;
        try {
            ssh = builder.start();
        } catch (IOException e) {
            return new SshFailure(host, Kind.NO_PROGRAM, String.valueOf(e.getMessage()));
        }
        Optional<Process> watchdog = Optional.empty();
        try {
            if (askpass.isPresent()) {
                String directory = askpass.get().directory().toString();
                watchdog = Optional.of(
                        new ProcessBuilder("sh", "-c", WATCHDOG, "sh", Long.toString(ssh.pid()), directory).start());
            }
            BlockingQueue<Optional<String>> output = new LinkedBlockingQueue<>();
            Thread.ofPlatform().daemon().name("ssh-output").start(() -> read(ssh, output));
            return follow(output, socks, askpass);
        } finally {
            List<ProcessHandle> children = ssh.descendants().toList();
            ssh.destroy();
            children.forEach(ProcessHandle::destroy);
            watchdog.ifPresent(Process::destroyForcibly);
        }
    }

    private List<String> command(InetSocketAddress socks, boolean canPrompt) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("-N", "-D", socks.getHostString() + ":" + socks.getPort()));
        List<String> options = new ArrayList<>(OVERRIDES);
        // ssh runs the LocalCommand after the login, once the forwarded port is open.
        options.addAll(List.of("PermitLocalCommand=yes", "LocalCommand=echo " + readyLine));
        if (needsIpv4) {
            options.add("AddressFamily=any");
        }
        options.forEach(option -> command.addAll(List.of("-o", option)));
        if (!canPrompt) {
            command.addAll(List.of("-o", "BatchMode=yes"));
        }
        command.addAll(host.arguments());
        return command;
    }

    private SshFailure follow(
            BlockingQueue<Optional<String>> output, InetSocketAddress socks, Optional<Askpass> askpass)
            throws IOException, InterruptedException {
        while (true) {
            Optional<String> next =
                    isReady ? output.take() : output.poll(LOGIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (next == null) {
                return new SshFailure(host, Kind.TIMED_OUT, "");
            }
            if (next.isEmpty()) {
                return SshFailure.of(host, lastLines);
            }
            String line = next.get().strip();
            if (line.equals(readyLine)) {
                isReady = true;
                lastLines.clear();
                onReady.accept(socks);
            } else if (askpass.isPresent() && askpass.get().isSignal(line)) {
                if (!prompt(askpass.get())) {
                    return new SshFailure(host, Kind.CANCELLED, "");
                }
            } else if (line.startsWith("Host key for ") && line.contains(" has changed")) {
                return new SshFailure(host, Kind.CHANGED_KEY, offendingKey());
            } else if (line.contains("REVOKED HOST KEY") || line.contains("disabled to avoid man-in-the-middle")) {
                // Fail explicitly, because with StrictHostKeyChecking=no ssh would continue despite the changed key.
                return new SshFailure(host, Kind.CHANGED_KEY, offendingKey());
            } else if (line.contains("getaddrinfo(" + socks.getHostString() + ")") && !needsIpv4 && !isReady) {
                needsIpv4 = true;
                return new SshFailure(host, Kind.DISCONNECTED, line);
            } else if (line.endsWith("cannot listen to port: " + socks.getPort())) {
                return new SshFailure(host, Kind.DISCONNECTED, line);
            } else if (!line.isEmpty() && !line.startsWith("channel ")) {
                lastLines.add(line);
                lastLines.subList(0, Math.max(0, lastLines.size() - MAX_LINES)).clear();
            }
        }
    }

    /** Returns the line of ssh's output that identifies the conflicting known_hosts entry. */
    private String offendingKey() {
        return lastLines.stream()
                .filter(line -> line.startsWith("Offending "))
                .findFirst()
                .orElse("");
    }

    private boolean prompt(Askpass askpass) throws IOException, InterruptedException {
        hasPrompted = true;
        Optional<String> reply = prompts.ask(new SshPrompt(host, askpass.prompt()));
        if (reply.isPresent()) {
            askpass.reply(reply.get());
        }
        return reply.isPresent();
    }

    /** Queues ssh's output line by line, and an empty {@code Optional} at the end. */
    private static void read(Process ssh, BlockingQueue<Optional<String>> output) {
        try (BufferedReader reader = ssh.inputReader(StandardCharsets.UTF_8)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                output.add(Optional.of(line));
            }
        } catch (IOException _) {
            // The process was stopped.
        }
        output.add(Optional.empty());
    }

    private static InetSocketAddress freeAddress() throws IOException {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (ServerSocket socket = new ServerSocket(0, 0, loopback)) {
            return new InetSocketAddress(loopback, socket.getLocalPort());
        }
    }
}
