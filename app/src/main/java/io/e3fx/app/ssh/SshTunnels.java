package io.e3fx.app.ssh;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One tunnel for each SSH host, so that all tabs of a host share one login. Thread-safe. */
public final class SshTunnels implements AutoCloseable {

    private final List<String> program;
    private final SshPrompt.Handler prompts;
    private final Map<SshHost, SshTunnel> tunnels = new ConcurrentHashMap<>();

    /** Uses the {@code ssh} in the PATH. */
    public SshTunnels(SshPrompt.Handler prompts) {
        this(List.of("ssh"), prompts);
    }

    /** Uses the given ssh executable and leading arguments. */
    public SshTunnels(List<String> program, SshPrompt.Handler prompts) {
        this.program = List.copyOf(program);
        this.prompts = prompts;
    }

    /** Returns the tunnel to a host. ssh does not start until a caller acquires a hold on the tunnel. */
    public SshTunnel to(SshHost host) {
        return tunnels.computeIfAbsent(host, _ -> new SshTunnel(program, host, prompts));
    }

    @Override
    public void close() {
        tunnels.values().forEach(SshTunnel::stop);
    }
}
