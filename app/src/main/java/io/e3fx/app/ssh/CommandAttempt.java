package io.e3fx.app.ssh;

import io.e3fx.app.ssh.TunnelFailure.Kind;
import io.e3fx.os.Sockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Runs a tunnel command. The tunnel is ready once its ports accept connections. The ports must therefore be free before
 * the command starts, or the app would mistake another program for the tunnel.
 */
final class CommandAttempt implements Attempt {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final int POLL_MILLIS = 200;

    private final Route.Command route;
    private final LoginPath loginPath;
    private final Set<Integer> claimedPorts;
    private final List<Integer> ports;
    private final Runnable onReady;
    private boolean isDenied;

    /**
     * Creates the attempt.
     *
     * @param claimedPorts the ports of all running tunnel commands, including those that are not listening yet
     */
    CommandAttempt(Route.Command route, LoginPath loginPath, Set<Integer> claimedPorts, Runnable onReady) {
        this.route = route;
        this.loginPath = loginPath;
        this.claimedPorts = claimedPorts;
        this.onReady = onReady;
        this.ports = route.addresses().stream().map(InetSocketAddress::getPort).toList();
    }

    @Override
    public boolean hasFailedLogin() {
        return isDenied;
    }

    @Override
    public TunnelFailure run() throws InterruptedException {
        // Wait for the ports to become free. If the user has just edited the tunnel command, the previous command's
        // process may hold them for up to ProcessTunnel.LINGER.
        long deadlineNanos =
                System.nanoTime() + ProcessTunnel.LINGER.plusSeconds(1).toNanos();
        while (!claim()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                return new TunnelFailure(route, Kind.PORT_IN_USE, "");
            }
            Thread.sleep(POLL_MILLIS);
        }
        try (ChildProcess process = new ChildProcess(loginPath.builder(route.words()), List.of())) {
            Kind kind = follow(process);
            isDenied = TunnelFailure.of(route, process.lastLines()).kind() == Kind.DENIED;
            return new TunnelFailure(route, kind, TunnelFailure.tail(process.lastLines()));
        } catch (IOException e) {
            return new TunnelFailure(route, Kind.NO_COMMAND, String.valueOf(e.getMessage()));
        } finally {
            ports.forEach(claimedPorts::remove);
        }
    }

    private boolean claim() {
        synchronized (claimedPorts) {
            return Collections.disjoint(claimedPorts, ports)
                    && route.addresses().stream().noneMatch(CommandAttempt::isListening)
                    && claimedPorts.addAll(ports);
        }
    }

    private Kind follow(ChildProcess process) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + START_TIMEOUT.toNanos();
        boolean isReady = false;
        boolean hasOutput = true;
        while (isReady || System.nanoTime() - deadlineNanos < 0) {
            boolean hasExited = !process.isAlive();
            // Once the process has exited, wait longer for its last output lines. The wait is still bounded, because a
            // background child process may keep the pipe open.
            Optional<String> line = process.output()
                    .poll(hasExited && hasOutput ? 10 * POLL_MILLIS : POLL_MILLIS, TimeUnit.MILLISECONDS);
            hasOutput &= line == null || line.isPresent();
            if (line != null && line.isPresent()) {
                process.remember(line.get());
            } else if (hasExited) {
                return Kind.EXITED;
            }
            if (!isReady && !hasExited && route.addresses().stream().allMatch(CommandAttempt::isListening)) {
                isReady = true;
                onReady.run();
            }
        }
        return Kind.NOT_LISTENING;
    }

    private static boolean isListening(InetSocketAddress address) {
        return Sockets.accepts(address, 10 * POLL_MILLIS);
    }
}
