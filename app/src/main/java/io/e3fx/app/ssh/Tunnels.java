package io.e3fx.app.ssh;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Holds one tunnel per route, so that tabs with the same route share one login. Thread-safe. */
public final class Tunnels implements AutoCloseable {

    private final List<String> program;
    private final SshPrompt.Handler prompts;
    private final LoginPath loginPath = new LoginPath();
    private final Set<Integer> claimedPorts = ConcurrentHashMap.newKeySet();
    private final Map<Route, ProcessTunnel> tunnels = new ConcurrentHashMap<>();

    /** Uses the {@code ssh} in the PATH. */
    public Tunnels(SshPrompt.Handler prompts) {
        this(List.of("ssh"), prompts);
    }

    /** Uses the given ssh executable and leading arguments. */
    public Tunnels(List<String> program, SshPrompt.Handler prompts) {
        this.program = List.copyOf(program);
        this.prompts = prompts;
    }

    /** Returns the tunnel to a host. ssh does not start until {@code hold} is called on the tunnel. */
    public ProcessTunnel to(SshHost host) {
        return to(new Route.Ssh(host, RemoteFiles.NONE));
    }

    public ProcessTunnel to(Route route) {
        return tunnels.computeIfAbsent(route, _ -> new ProcessTunnel(route, this::attempt));
    }

    private Attempt attempt(ProcessTunnel tunnel) {
        return switch (tunnel.route()) {
            case Route.Ssh ssh ->
                new SshAttempt(
                        program, loginPath, ssh, prompts, (socks, files) -> tunnel.ready(Optional.of(socks), files));
            case Route.Command command ->
                new CommandAttempt(command, loginPath, claimedPorts, () -> tunnel.ready(Optional.empty(), Map.of()));
        };
    }

    @Override
    public void close() {
        tunnels.values().forEach(ProcessTunnel::stop);
    }
}
