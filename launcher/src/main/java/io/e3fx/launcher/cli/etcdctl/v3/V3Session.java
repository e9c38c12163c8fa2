package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.Message;
import io.e3fx.client.Attempt;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.rpc.V3Stream;
import io.e3fx.launcher.cli.terminal.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The arguments, output and lazily opened connection of one command. Confined to one thread. */
final class V3Session implements AutoCloseable {

    /** An effectively infinite timeout, used when a timeout flag is 0. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(1);

    private final Console console;
    private final V3Arguments arguments;
    private final V3Output output;
    private final Optional<V3Connection> embeddedConnection;
    private @Nullable V3Client client;

    V3Session(Console console, V3Arguments arguments, Optional<V3Connection> embeddedConnection)
            throws V3CommandException {
        this.embeddedConnection = embeddedConnection;
        this.console = console;
        this.arguments = arguments;
        this.output = V3Output.of(console, arguments.text(V3Flag.WRITE_OUT));
    }

    /** Returns the connection of an {@link EmbeddedCommand}, which is used instead of the connection flags. */
    Optional<V3Connection> embeddedConnection() {
        return embeddedConnection;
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

    /** Sends a request, failing over between the endpoints. */
    <A extends Message> A send(V3Method<A> method, Message.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        return embeddedConnection.isPresent()
                ? embeddedConnection.get().send(Optional.empty(), method, request.build())
                : calls().call(method, request.build()).value();
    }

    /** Sends reads concurrently. Each result returns its response or throws its failure, so output can stay in order. */
    <A extends Message> List<Retries.Call<A>> sendAll(V3Method<A> method, List<? extends Message> requests)
            throws EtcdException, V3CommandException, InterruptedException {
        if (embeddedConnection.isPresent()) {
            V3Connection connection = embeddedConnection.get();
            return requests.stream()
                    .<Retries.Call<A>>map(one -> () -> connection.send(Optional.empty(), method, one))
                    .toList();
        }
        V3Calls bulk = calls().inBulk();
        return InFlight.map(bulk.scheduler(), requests, one -> {
            try {
                A response = bulk.call(method, one).value();
                return () -> response;
            } catch (EtcdException failure) {
                return () -> {
                    throw failure;
                };
            }
        });
    }

    <A extends Message> A sendTo(String endpoint, V3Method<A> method, Message.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        return embeddedConnection.isPresent()
                ? embeddedConnection.get().send(Optional.of(endpoint), method, request.build())
                : calls().via(parse(endpoint)).call(method, request.build()).value();
    }

    <A extends Message> V3Stream<A> open(V3Method<A> method, Message.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        return embeddedConnection.isPresent()
                ? embeddedConnection.get().open(method, request.build())
                : calls().stream(method, request.build());
    }

    /** Returns the endpoints exactly as the user entered them. */
    List<String> endpoints() {
        return Arrays.stream(arguments.text(V3Flag.ENDPOINTS).split(","))
                .filter(endpoint -> !endpoint.isBlank())
                .toList();
    }

    /** Connects on first use. The login is a separate step, because a rejected login has its own exit status. */
    private V3Calls calls() throws EtcdException, V3CommandException, InterruptedException {
        if (client == null) {
            List<Endpoint> members = endpoints().stream().map(this::parse).toList();
            client = new V3Client(members, options(members));
            try {
                client.calls().logIn();
            } catch (RejectedException e) {
                throw new V3CommandException(V3CommandException.NO_CONNECTION, problem(e));
            }
        }
        return client.calls();
    }

    private ClientOptions options(List<Endpoint> members) throws V3CommandException {
        ClientOptions options = ClientOptions.defaults().asEtcdctl().withLimits(limits());
        try {
            TlsFiles files = tlsFiles();
            if (files.isNeededFor(members)) {
                options = options.withTls(files.context());
            }
            String user = arguments.text(V3Flag.USER);
            return user.isEmpty() ? options : options.withCredentials(credentials(user));
        } catch (IOException e) {
            throw V3CommandException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private Endpoint parse(String endpoint) {
        return Endpoint.parse(endpoint, tlsFiles().isConfigured());
    }

    private TlsFiles tlsFiles() {
        return new TlsFiles(file(V3Flag.CACERT), file(V3Flag.CERT), file(V3Flag.KEY));
    }

    private Credentials credentials(String user) throws IOException {
        String password = arguments.text(V3Flag.PASSWORD);
        int colon = user.indexOf(':');
        if (!password.isEmpty() || colon < 0) {
            return new Credentials(user, password.isEmpty() ? console.readPassword("Password: ") : password);
        }
        return new Credentials(user.substring(0, colon), user.substring(colon + 1));
    }

    private ClientLimits limits() {
        ClientLimits defaults = ClientLimits.defaults();
        Duration timeout = timeout(V3Flag.COMMAND_TIMEOUT);
        // Waiting for a response counts as idle time, so the idle timeout must be at least the command timeout.
        Duration idleTimeout = Collections.max(List.of(timeout, defaults.idleTimeout()));
        return new ClientLimits(
                timeout(V3Flag.DIAL_TIMEOUT),
                timeout,
                idleTimeout,
                defaults.maxReplyBytes(),
                defaults.maxEventBytes(),
                defaults.maxTargetBytes());
    }

    private Duration timeout(V3Flag flag) {
        Duration time = arguments.duration(flag);
        return time.isPositive() ? time : NO_TIMEOUT;
    }

    private Optional<Path> file(V3Flag flag) {
        return Optional.of(arguments.text(flag)).filter(name -> !name.isEmpty()).map(Path::of);
    }

    /** Returns etcd's error message, or a description of the failed attempts if no member responded. */
    static String problem(EtcdException e) {
        return switch (e) {
            case RejectedException rejected -> rejected.error().message();
            case UnavailableException unavailable ->
                unavailable.attempts().stream()
                        .map(V3Session::problem)
                        .distinct()
                        .collect(Collectors.joining("; "));
            case OutcomeUnknownException unknown ->
                unknown.error().isPresent()
                        ? unknown.error().get().message()
                        : unknown.attempt() + "; the request may have been applied anyway: check before you retry";
            default -> String.valueOf(e.getMessage());
        };
    }

    private static String problem(Attempt attempt) {
        return attempt.httpStatus().isPresent() ? attempt.problem() : attempt.toString();
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
