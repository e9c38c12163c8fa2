package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.Message;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cli.terminal.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An etcdctl command that runs on its caller's connection. It reads no files and opens no connection of its own. */
public record EmbeddedCommand(List<String> words, Map<String, String> environment, String input) {

    /** The result of a dry run. */
    public sealed interface Preview {}

    /** The preview of a command that sends no request and only prints help or its version. */
    public record Printed(String text) implements Preview {}

    /** The preview of a command that fails before its first request. */
    public record Failed(String error) implements Preview {}

    /**
     * The preview of a valid command, with the first request that it would send.
     *
     * @param name the command's name, such as {@code lease revoke}
     * @param endpoints the endpoints from the command's flags or environment; empty if there are none
     * @param hasLogin whether the command specifies a user or certificates
     */
    public record Planned(
            String name,

            V3Method<?> method,
            Message request,
            String endpoints,
            boolean hasLogin,
            boolean hasPassword,
            boolean hasUnreadInput)
            implements Preview {}

    /** Performs a dry run, which stops just before the command would send its first request. Does not block. */
    public Preview preview() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayInputStream in = in();
        List<Planned> planned = new ArrayList<>();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(in, printer(out), printer(err));
        int status = CtlV3.runOn(arguments -> new DryRun(arguments, in, planned), console, environment, words);
        if (!planned.isEmpty()) {
            return planned.getFirst();
        }
        return status == 0
                ? new Printed(out.toString(StandardCharsets.UTF_8).strip())
                : new Failed(err.toString(StandardCharsets.UTF_8).strip());
    }

    /**
     * Runs the command and returns its exit status. A watch runs until the thread is interrupted or the output fails.
     */
    public int run(V3Connection connection, OutputStream out) {
        PrintStream printer = printer(out);
        return CtlV3.runOn(_ -> connection, new Console(in(), printer, printer), environment, words);
    }

    private static PrintStream printer(OutputStream out) {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }

    private ByteArrayInputStream in() {
        return new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
    }

    private record DryRun(V3Arguments arguments, ByteArrayInputStream in, List<Planned> planned)
            implements V3Connection {
        @Override
        public List<Target> endpoints(boolean isCluster) {
            return List.of(new Target(""));
        }

        @Override
        public <A extends Message> A send(Optional<Target> endpoint, V3Method<A> method, Message request)
                throws InterruptedException {
            throw stop(method, request);
        }

        @Override
        public V3Calls callsFor(V3Method<?> method, Message request) throws InterruptedException {
            throw stop(method, request);
        }

        private InterruptedException stop(V3Method<?> method, Message request) {
            planned.add(new Planned(
                    arguments.parsed().commandSpec().qualifiedName().replace("e3fx etcdctl ", ""),
                    method,
                    request,
                    arguments.explicitValue(V3Flag.ENDPOINTS).orElse(""),
                    has(V3Flag.USER) || has(V3Flag.CERT) || has(V3Flag.CACERT),
                    has(V3Flag.PASSWORD) || arguments.text(V3Flag.USER).contains(":"),
                    in.available() > 0));
            return new InterruptedException();
        }

        private boolean has(V3Flag flag) {
            return arguments.explicitValue(flag).isPresent();
        }
    }
}
