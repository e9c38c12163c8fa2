package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.Message;
import io.e3fx.client.Attempt;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.FailureRank;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.kv.LeaseKeeper;
import io.e3fx.client.v3.range.ResumingWatch;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cli.etcdctl.ConnectionSettings;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.etcdctl.OpenKeyspaceWarning;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The arguments, output and lazily opened connection of one command. Thread-safe once it has connected. */
final class V3Session implements AutoCloseable {

    /** An effectively infinite timeout, used when a timeout flag is 0. */
    static final Duration NO_TIMEOUT = Duration.ofDays(1);

    private final Console console;
    private final V3Arguments arguments;
    private final V3Output output;
    private final Optional<V3Connection> embeddedConnection;
    private final StopSignal signal;
    private final LocalChecks local;
    private @Nullable V3Client client;
    private ClientOptions clientOptions = ClientOptions.defaults();

    V3Session(
            Console console,
            V3Arguments arguments,
            Optional<V3Connection> embeddedConnection,
            StopSignal signal,
            LocalChecks local)
            throws V3CommandException {
        this.embeddedConnection = embeddedConnection;
        this.signal = signal;
        this.local = local;
        this.console = console;
        this.arguments = arguments;
        this.output = V3Output.of(console, arguments.text(V3Flag.WRITE_OUT));
    }

    /** Returns the connection of an {@link EmbeddedCommand}, which is used instead of the connection flags. */
    Optional<V3Connection> embeddedConnection() {
        return embeddedConnection;
    }

    /** Rejects a command that the app must not run, because it uses local files or programs, or reads further input. */
    void requireTerminal(String command) throws V3CommandException {
        if (embeddedConnection.isPresent()) {
            throw new V3CommandException(
                    command + " does not run in the app; run 'e3fx etcdctl " + command + "' in a terminal");
        }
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

    <A extends Message> A sendTo(V3Connection.Target endpoint, V3Method<A> method, Message.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        return embeddedConnection.isPresent()
                ? embeddedConnection.get().send(Optional.of(endpoint), method, request.build())
                : calls().via(endpoint.at(parse(endpoint.url())))
                        .call(method, request.build())
                        .value();
    }

    ResumingWatch watch(WatchCreateRequest.Builder create)
            throws EtcdException, V3CommandException, InterruptedException {
        return new ResumingWatch(
                callsFor(V3Method.WATCH, WatchRequest.newBuilder().setCreateRequest(create)), create.build());
    }

    LeaseKeeper keeper(long lease) throws EtcdException, V3CommandException, InterruptedException {
        return new LeaseKeeper(
                callsFor(
                        V3Method.KEEP_ALIVE.asRead(),
                        LeaseKeepAliveRequest.newBuilder().setID(lease)),
                lease);
    }

    /** Returns the calls for work that belongs to this request. The app previews the command by that request. */
    V3Calls callsFor(V3Method<?> method, Message.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        return embeddedConnection.isPresent() ? embeddedConnection.get().callsFor(method, request.build()) : calls();
    }

    /** Returns the endpoints exactly as the user entered them. */
    List<String> endpoints() {
        return Arrays.stream(arguments.text(V3Flag.ENDPOINTS).split(","))
                .filter(endpoint -> !endpoint.isBlank())
                .toList();
    }

    /** Connects, which may prompt for a password. From then on, SIGINT and SIGTERM interrupt the command's thread. */
    void connectAndCatchSignals() throws EtcdException, V3CommandException, InterruptedException {
        var _ = client();
        signal.install();
    }

    private V3Calls calls() throws EtcdException, V3CommandException, InterruptedException {
        return client().calls();
    }

    /** Connects on first use. The login is a separate step, because a rejected login has its own exit status. */
    V3Client client() throws EtcdException, V3CommandException, InterruptedException {
        if (client == null) {
            List<Endpoint> members = endpoints().stream().map(this::parse).toList();
            clientOptions = local.guard(options(members), members, arguments.endpointsSource());
            client = new V3Client(members, clientOptions);
            try {
                client.calls().logIn();
            } catch (RejectedException e) {
                throw new V3CommandException(V3CommandException.NO_CONNECTION, problem(e));
            }
        }
        return client;
    }

    /** Returns a warning if a snapshot of the first endpoint may lack v2 keys. */
    Optional<String> omittedKeys() throws InterruptedException {
        return local.omittedKeys(parse(endpoints().getFirst()));
    }

    /** Returns a warning if v2 has no auth. An embedded command has only a v3 connection, so it cannot check. */
    Optional<String> openKeyspaceWarning() throws EtcdException, V3CommandException, InterruptedException {
        if (embeddedConnection.isPresent()) {
            return Optional.empty();
        }
        return OpenKeyspaceWarning.ofV2(calls().rotation().current(), clientOptions);
    }

    private ClientOptions options(List<Endpoint> members) throws V3CommandException {
        ClientOptions options = ClientOptions.defaults().asEtcdctl().withLimits(limits());
        try {
            TlsFiles files = settings().tlsFiles();
            if (files.isNeededFor(members)) {
                options = options.withTls(ConnectionSettings.tlsContext(
                        files, arguments.environment(), prompt -> console.readPassword(prompt, console.err())));
            }
            // As in etcd's client, a user with an empty password does not log in.
            Optional<Credentials> login = settings()
                    .credentials(console::readPassword)
                    .filter(user -> !user.password().isEmpty());
            return login.isPresent() ? options.withCredentials(login.get()) : options;
        } catch (IOException e) {
            throw V3CommandException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    Endpoint parse(String endpoint) {
        return settings().endpoints(endpoint).getFirst();
    }

    private ConnectionSettings settings() {
        return new ConnectionSettings(option -> V3Flag.GLOBAL.stream()
                .filter(flag -> flag.option().equals(option))
                .findFirst()
                .flatMap(arguments::explicitValue));
    }

    private ClientLimits limits() {
        ClientLimits defaults = ClientLimits.defaults();
        Duration timeout = timeout(V3Flag.COMMAND_TIMEOUT);
        // Waiting for a response counts as idle time, so the idle timeout must be at least the command timeout.
        Duration idleTimeout = Collections.max(List.of(timeout, defaults.idleTimeout()));
        return new ClientLimits(
                timeout(V3Flag.DIAL_TIMEOUT),
                timeout,
                timeout,
                idleTimeout,
                defaults.maxReplyBytes(),
                defaults.maxEventBytes(),
                defaults.maxTargetBytes());
    }

    Duration timeout(V3Flag flag) {
        Duration time = arguments.duration(flag);
        return time.isPositive() ? time : NO_TIMEOUT;
    }

    /** Waits for work on another thread, and throws its failure. Returns empty after the timeout. */
    static <T> Optional<T> result(Future<T> work, Duration timeout)
            throws EtcdException, V3CommandException, IOException, InterruptedException {
        try {
            return Optional.of(work.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case EtcdException failure -> throw failure;
                case V3CommandException failure -> throw failure;
                case IOException failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /** Returns etcd's error message, or a description of the failed attempts if no member responded. */
    static String problem(EtcdException e) {
        return switch (e) {
            case RejectedException rejected -> rejected.error().message();
            case UnavailableException unavailable ->
                FailureRank.sorted(unavailable.attempts(), FailureRank::of).stream()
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
