package io.e3fx.app.ssh;

import io.e3fx.app.ssh.TunnelFailure.Kind;
import io.e3fx.files.TemporaryPath;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Runs {@code ssh -D}. */
final class SshAttempt implements Attempt {

    /**
     * How long ssh may stay silent during the login. ssh's own ConnectTimeout is unsuitable, because it keeps running
     * while the user answers a jump host's prompt.
     */
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(60);

    /** Overrides the ssh_config(5) options that would break the tunnel. The user's login options are left alone. */
    private static final List<String> OVERRIDES = List.of(
            // Ignore unknown options, because older ssh versions would reject some of those below. Listing only those
            // options is not enough, since this setting replaces the user's own IgnoreUnknown list.
            "IgnoreUnknown=*",
            "ServerAliveInterval=10",
            "ServerAliveCountMax=3",
            // Disable connection sharing and forking, which would keep the forwarded port open after this ssh process
            // exits.
            "ControlPath=none",
            "ForkAfterAuthentication=no",
            // If the user's configuration enables this option, ssh also drops the -D forwarding that the tunnel needs.
            "ClearAllForwardings=no",
            // Keep running if a LocalForward from the user's configuration fails. That can happen merely because
            // another ssh session already uses the port.
            "ExitOnForwardFailure=no",
            // Disable the channel timeout, which would close an idle watch.
            "ChannelTimeout=none",
            "RemoteCommand=none",
            "RequestTTY=no",
            "Tunnel=no",
            // Keep standard input open, because the command that reads remote files needs it. That command needs
            // neither the SSH agent nor X11, so do not forward them.
            "StdinNull=no",
            "ForwardAgent=no",
            "ForwardX11=no",
            // Override the user's log settings, because the app parses ssh's output.
            "LogLevel=INFO",
            "LogVerbose=none");

    /** Where ssh listens. If one of these fails, ssh is run again with the next. */
    private enum Listener {
        /** A Unix socket, which other users of the computer cannot open. */
        SOCKET,
        PORT,
        /**
         * A port, for a configuration with {@code AddressFamily inet6}, in which ssh cannot listen on 127.0.0.1. The
         * other runs omit {@code AddressFamily=any}, because it would also override an {@code inet} that the host needs.
         */
        IPV4_PORT
    }

    private final List<String> program;
    private final LoginPath loginPath;
    private final Route.Ssh route;
    private final SshPrompt.Handler prompts;
    private final BiConsumer<SocketAddress, Map<String, byte[]>> onReady;
    private final String readyLine = "ready-" + UUID.randomUUID();

    private final RemoteFiles.Transfer transfer;
    private boolean hasPrompted;
    private boolean isReady;
    private Listener listener = ChildProcess.IS_POSIX ? Listener.SOCKET : Listener.PORT;

    /** Creates the attempt. {@code onReady} receives the SOCKS proxy and the remote files after the login. */
    SshAttempt(
            List<String> program,
            LoginPath loginPath,
            Route.Ssh route,
            SshPrompt.Handler prompts,
            BiConsumer<SocketAddress, Map<String, byte[]>> onReady) {
        this.program = program;
        this.loginPath = loginPath;
        this.route = route;
        this.transfer = route.files().new Transfer();
        this.prompts = prompts;
        this.onReady = onReady;
    }

    @Override
    public boolean hasFailedLogin() {
        return hasPrompted && !isReady;
    }

    @Override
    public TunnelFailure run() throws InterruptedException {
        try {
            while (true) {
                Listener tried = listener;
                TunnelFailure failure = runOnce();
                if (listener == tried) {
                    return failure;
                }
            }
        } finally {
            if (hasFailedLogin()) {
                prompts.loginEnded(route.host());
            }
        }
    }

    private TunnelFailure runOnce() throws InterruptedException {
        try (SocksAddress socks = newAddress()) {
            if (!ChildProcess.IS_POSIX) {
                return run(socks, Optional.empty());
            }
            try (Askpass askpass = new Askpass()) {
                return run(socks, Optional.of(askpass));
            }
        } catch (IOException e) {
            return new TunnelFailure(route, Kind.DISCONNECTED, String.valueOf(e.getMessage()));
        }
    }

    private SocksAddress newAddress() throws IOException {
        if (listener != Listener.SOCKET) {
            return SocksAddress.port();
        }
        return SocksAddress.socketOrPort(List.of(TemporaryPath.root(), Path.of("/tmp")));
    }

    private TunnelFailure run(SocksAddress socks, Optional<Askpass> askpass) throws IOException, InterruptedException {
        List<Path> temporary = new ArrayList<>();
        askpass.ifPresent(present -> temporary.add(present.directory()));
        socks.folder().ifPresent(folder -> temporary.add(folder.path()));
        ProcessBuilder builder = loginPath.builder(command(socks, askpass.isPresent()));
        askpass.ifPresent(present -> builder.environment().putAll(present.environment()));
        ChildProcess ssh;
        try {
            ssh = new ChildProcess(builder, temporary);
        } catch (IOException e) {
            return new TunnelFailure(route, Kind.NO_PROGRAM, String.valueOf(e.getMessage()));
        }
        try (ssh) {
            return follow(ssh, socks, askpass);
        }
    }

    private List<String> command(SocksAddress socks, boolean canPrompt) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("-D", socks.argument()));
        List<String> options = new ArrayList<>(OVERRIDES);
        if (readsFiles()) {
            options.add("SessionType=default");
        } else {
            command.add("-N");
            // Make ssh print a line when the tunnel is ready: it runs the LocalCommand after the login, once the
            // forwarded port is open.
            options.addAll(List.of("PermitLocalCommand=yes", "LocalCommand=echo " + readyLine));
        }
        if (listener == Listener.IPV4_PORT) {
            options.add("AddressFamily=any");
        }
        options.forEach(option -> command.addAll(List.of("-o", option)));
        if (!canPrompt) {
            command.addAll(List.of("-o", "BatchMode=yes"));
        }
        command.addAll(route.host().arguments());
        if (readsFiles()) {
            command.add(transfer.command(readyLine));
        }
        return command;
    }

    private boolean readsFiles() {
        return !route.files().paths().isEmpty();
    }

    private TunnelFailure follow(ChildProcess ssh, SocksAddress socks, Optional<Askpass> askpass)
            throws IOException, InterruptedException {
        BlockingQueue<Optional<String>> output = ssh.output();
        List<String> lastLines = ssh.lastLines();
        while (true) {
            Optional<String> next =
                    isReady ? output.take() : output.poll(LOGIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (next == null) {
                return new TunnelFailure(route, Kind.TIMED_OUT, "");
            }
            if (next.isEmpty()) {
                return TunnelFailure.of(route, lastLines);
            }
            String line = next.get();
            if (line.equals(readyLine) && socks.isMissing()) {
                listener = Listener.PORT;
                return new TunnelFailure(route, Kind.DISCONNECTED, TunnelFailure.tail(lastLines));
            } else if (line.equals(readyLine)) {
                Map<String, byte[]> files = transfer.contents();
                Optional<String> missing = route.files().paths().stream()
                        .filter(path -> !files.containsKey(path))
                        .findFirst();
                if (missing.isPresent()) {
                    return unreadable(missing.get(), lastLines);
                }
                isReady = true;
                if (hasPrompted) {
                    prompts.loginEnded(route.host());
                }
                lastLines.clear();
                onReady.accept(socks.address(), files);
            } else if (askpass.isPresent() && askpass.get().isSignal(line)) {
                if (!prompt(askpass.get())) {
                    return new TunnelFailure(route, Kind.CANCELLED, "");
                }
            } else if (line.startsWith("Host key for ") && line.contains(" has changed")) {
                return new TunnelFailure(route, Kind.CHANGED_KEY, offendingKey(lastLines));
            } else if (line.contains("REVOKED HOST KEY") || line.contains("disabled to avoid man-in-the-middle")) {
                // Fail explicitly, because with StrictHostKeyChecking=no ssh would continue despite the changed key.
                return new TunnelFailure(route, Kind.CHANGED_KEY, offendingKey(lastLines));
            } else if (lacksIpv4(socks, line)) {
                listener = Listener.IPV4_PORT;
                return new TunnelFailure(route, Kind.DISCONNECTED, line);
            } else if (socks.isBusy(line)) {
                return new TunnelFailure(route, Kind.DISCONNECTED, line);
            } else if (!line.isEmpty()
                    && !transfer.accept(line)
                    && !((isReady || !readsFiles()) && line.startsWith("channel "))) {
                ssh.remember(line);
            }
        }
    }

    private boolean lacksIpv4(SocksAddress socks, String line) {
        boolean awaitsPort = socks.folder().isEmpty() && listener != Listener.IPV4_PORT && !isReady;
        return awaitsPort && line.contains("getaddrinfo(" + SocksAddress.LOOPBACK + ")");
    }

    private TunnelFailure unreadable(String path, List<String> lines) {
        Optional<String> error =
                lines.stream().filter(line -> line.contains(path)).findFirst();
        return new TunnelFailure(route, Kind.UNREADABLE, error.orElse(path + " " + TunnelFailure.tail(lines)));
    }

    /** Returns the line of ssh's output that identifies the conflicting known_hosts entry. */
    private static String offendingKey(List<String> lastLines) {
        return lastLines.stream()
                .filter(line -> line.startsWith("Offending "))
                .findFirst()
                .orElse("");
    }

    private boolean prompt(Askpass askpass) throws IOException, InterruptedException {
        hasPrompted = true;
        Optional<String> reply = prompts.ask(new SshPrompt(route.host(), askpass.prompt()));
        if (reply.isPresent()) {
            askpass.reply(reply.get());
        }
        return reply.isPresent();
    }
}
