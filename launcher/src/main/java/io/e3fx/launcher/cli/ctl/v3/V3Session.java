package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.client.Attempt;
import io.e3fx.launcher.client.ClientLimits;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.OutcomeUnknownException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.launcher.client.http.GatewayClient;
import io.e3fx.launcher.client.http.GatewayStream;
import io.e3fx.launcher.client.http.JsonObject;
import io.e3fx.launcher.client.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One command with the connection that its flags describe, made when it is first needed. Confined to one thread. */
final class V3Session implements AutoCloseable {

    /** The time for an option of 0, which means no limit. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(1);

    private static final String NO_LOGIN_NEEDED = "etcdserver: authentication is not enabled";

    private final Console console;
    private final V3Arguments arguments;
    private final V3Output output;
    private @Nullable GatewayClient client;

    V3Session(Console console, V3Arguments arguments) throws V3CommandException {
        this.console = console;
        this.arguments = arguments;
        this.output = V3Output.of(console, arguments.text(V3Flag.WRITE_OUT));
    }

    Console console() {
        return console;
    }

    V3Arguments arguments() {
        return arguments;
    }

    V3Output output() {
        return output;
    }

    /** Asks the first member that answers. */
    JsonObject ask(String method, JsonObject question) throws EtcdException, V3CommandException, InterruptedException {
        return client().ask(method, question);
    }

    /** Asks one member. */
    JsonObject askAt(String endpoint, String method, JsonObject question)
            throws EtcdException, V3CommandException, InterruptedException {
        return client().askAt(parsed(endpoint), method, question);
    }

    GatewayStream open(String method, JsonObject question)
            throws EtcdException, V3CommandException, InterruptedException {
        return client().open(method, question);
    }

    /** The members to ask, as they were typed. */
    List<String> endpoints() {
        return Arrays.stream(arguments.text(V3Flag.ENDPOINTS).split(","))
                .filter(endpoint -> !endpoint.isBlank())
                .toList();
    }

    private GatewayClient client() throws EtcdException, V3CommandException, InterruptedException {
        if (client == null) {
            List<Endpoint> endpoints =
                    endpoints().stream().map(V3Session::parsed).toList();
            GatewayClient made = new GatewayClient(endpoints, options());
            client = made;
            try {
                made.logIn();
            } catch (RefusedException e) {
                if (!problem(e).equals(NO_LOGIN_NEEDED)) {
                    throw new V3CommandException(V3CommandException.NO_CONNECTION, problem(e));
                }
            }
        }
        return client;
    }

    private ClientOptions options() throws V3CommandException {
        ClientOptions options = ClientOptions.defaults()
                .withLimits(ClientLimits.defaults()
                        .withTimeouts(limit(V3Flag.DIAL_TIMEOUT), limit(V3Flag.COMMAND_TIMEOUT)));
        try {
            TlsFiles files = new TlsFiles(file(V3Flag.CACERT), file(V3Flag.CERT), file(V3Flag.KEY));
            if (!files.equals(TlsFiles.none())) {
                options = options.withTls(files.context());
            }
            String user = arguments.text(V3Flag.USER);
            return user.isEmpty() ? options : options.withCredentials(credentials(user));
        } catch (IOException e) {
            throw V3CommandException.arguments(String.valueOf(e.getMessage()));
        }
    }

    private Credentials credentials(String user) throws IOException {
        String password = arguments.text(V3Flag.PASSWORD);
        int colon = user.indexOf(':');
        if (!password.isEmpty() || colon < 0) {
            return new Credentials(user, password.isEmpty() ? console.readPassword("Password: ") : password);
        }
        return new Credentials(user.substring(0, colon), user.substring(colon + 1));
    }

    private Duration limit(V3Flag flag) {
        Duration time = arguments.time(flag);
        return time.isPositive() ? time : NO_TIMEOUT;
    }

    private Optional<Path> file(V3Flag flag) {
        return Optional.of(arguments.text(flag)).filter(name -> !name.isEmpty()).map(Path::of);
    }

    private static Endpoint parsed(String endpoint) {
        return Endpoint.parse(endpoint);
    }

    /** A failure in etcd's words, or in ours when no member answered. */
    static String problem(EtcdException e) {
        return switch (e) {
            case RefusedException refused -> refused.error().message();
            case UnavailableException unavailable ->
                unavailable.attempts().stream()
                        .map(V3Session::problem)
                        .distinct()
                        .collect(Collectors.joining("; "));
            case OutcomeUnknownException unknown ->
                unknown.error().isPresent()
                        ? unknown.error().get().message()
                        : unknown.attempt() + "; it may have been done all the same: look before you repeat it";
            default -> String.valueOf(e.getMessage());
        };
    }

    private static String problem(Attempt attempt) {
        return attempt.kind() == Attempt.Kind.FAULT ? attempt.problem() : attempt.toString();
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
