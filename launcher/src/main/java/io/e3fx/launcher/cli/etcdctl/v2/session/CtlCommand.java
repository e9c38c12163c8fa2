package io.e3fx.launcher.cli.etcdctl.v2.session;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.ErrorCode;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.terminal.Console;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code e3fx ctl}: holds the global options, and connects to the cluster on behalf of the subcommands. */
@Command(
        name = "ctl",
        description = {
            "Manage keys and members, like etcdctl with ETCDCTL_API=2.",
            "Supported commands have the same options, output and exit statuses.",
            "Commands that exist only in v3, such as put, use the v3 API: see 'e3fx etcdctl'.",
            "With ETCDCTL_API=3, as after 'e3fx env', all commands use v3, and those that only v2 has fail."
        },
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:done",
            "1:invalid arguments, or a member, user or role command failed",
            "2:the connection failed",
            "3:unknown command",
            "4:the request failed",
            "5:the cluster is not healthy"
        },
        footer = {
            "",
            "Examples:",
            "  e3fx ctl set /greeting Hello",
            "  e3fx ctl -C http://127.0.0.1:22379 -o extended get /greeting",
            "  e3fx ctl ls -r -p --sort /",
            "  e3fx ctl watch -f -r /",
            "",
            "Global options go before the command: e3fx ctl -o json ls -r /"
        })
public final class CtlCommand implements Callable<Integer> {

    /** The body of a subcommand, which uses a session and returns the exit status. */
    @FunctionalInterface
    public interface Work {
        int run(CtlSession session) throws EtcdException, CtlException, IOException, InterruptedException;
    }

    /** The body of a subcommand that acts on a named user or role. */
    @FunctionalInterface
    public interface NamedWork {
        int run(CtlSession session, String name) throws EtcdException, CtlException, IOException, InterruptedException;
    }

    /** Determines how a subcommand connects and how it reports failures. */
    private enum Mode {
        /**
         * The mode of key commands, which print detailed errors and have a separate exit status for failed requests.
         */
        KEYS,
        /** The same as {@link #KEYS}, but uses only the given endpoints and does not discover the other members. */
        GIVEN,
        /** The mode of member, user and role commands, which print brief errors. */
        CLUSTER
    }

    /** The version of etcdctl that this command emulates. */
    private static final String API_LEVEL = "3.4.23";

    private final Console console;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final ConnectionOptions connection;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = Output.SIMPLE,
            description = "simple, extended or json (default: ${DEFAULT-VALUE}).")
    private String format = Output.SIMPLE;

    @Option(
            names = {"-v", "--version"},
            description = "Show the version.")
    private boolean version;

    private Optional<String> requiredKey = Optional.empty();

    private Optional<Function<String, Optional<Integer>>> v3Get = Optional.empty();

    public CtlCommand(Console console, ConnectionOptions connection) {
        this.console = console;
        this.connection = connection;
    }

    /** Empty if the default endpoints apply. Call it within a session, which has validated them. */
    public List<Endpoint> specifiedEndpoints() {
        return connection.configuredEndpoints().isPresent() ? connection.endpoints() : List.of();
    }

    @Override
    public Integer call() {
        if (version) {
            String ours = CtlCommand.class.getPackage().getImplementationVersion();
            console.out().println("etcdctl version: " + API_LEVEL);
            console.out().println("API version: 2");
            console.out().println("e3fx version: " + (ours == null ? "(not packaged)" : ours));
        } else {
            spec.commandLine().usage(console.rawOut());
        }
        return CtlExitCode.OK;
    }

    public Console console() {
        return console;
    }

    public Output output() {
        return new Output(console, format);
    }

    /** Runs a key command, after discovering the endpoints of all members as etcdctl does. */
    public int runKeyCommand(Work work) throws InterruptedException {
        return connectAndRun(work, Mode.KEYS);
    }

    /** Runs a key command whose first argument must be an existing key. Prints a hint if the key exists only in v3. */
    public int runExistingKeyCommand(List<String> arguments, Work work) throws InterruptedException {
        requiredKey = arguments.stream().findFirst();
        return runKeyCommand(work);
    }

    /** Lets get find what put has written. The function runs v3's get of a key, and returns its exit status. */
    public void setV3Get(Function<String, Optional<Integer>> get) {
        v3Get = Optional.of(get);
    }

    /** Prints the v3 key of this name if the failure means that v2 has none. */
    public Optional<Integer> getFromV3(EtcdException failure, String key, CtlSession session)
            throws InterruptedException {
        if (!(failure instanceof RejectedException rejected)) {
            return Optional.empty();
        }
        boolean isBelowKey = ErrorCode.of(rejected.error()) == ErrorCode.NOT_A_DIRECTORY;
        if (!isBelowKey && !rejected.is(EtcdException.Reason.NOT_FOUND)) {
            return Optional.empty();
        }
        return getFromV3(rejected.endpoint().orElseThrow(), key, session);
    }

    /** Prints the v3 key of this name, and returns the exit status; empty if it has not done so. */
    public Optional<Integer> getFromV3(Endpoint member, String key, CtlSession session) throws InterruptedException {
        // A script that asks for another format expects v2's.
        if (v3Get.isEmpty() || !format.equals(Output.SIMPLE)) {
            return Optional.empty();
        }
        // The key may just have been written through another member.
        boolean exists = V3KeyHint.exists(member, key, session, /* isSerializable= */ false);
        return exists ? v3Get.get().apply(key) : Optional.empty();
    }

    /** Says on a terminal that the printed v2 key hides a v3 key. Like v2's get, this needs no quorum. */
    public void noteV3Namesake(Endpoint member, String key, CtlSession session) throws InterruptedException {
        if (v3Get.isEmpty() || !console.isTerminal()) {
            return;
        }
        if (V3KeyHint.exists(member, key, session, /* isSerializable= */ true)) {
            console.err()
                    .println("Note: this is the v2 key. '" + key
                            + "' also exists as a v3 key; to read it, set ETCDCTL_API=3 and omit -C.");
        }
    }

    /** Runs a member, user or role command. etcdctl prints shorter errors for these. */
    public int runClusterCommand(Work work) throws InterruptedException {
        return connectAndRun(work, Mode.CLUSTER);
    }

    /** Runs a command on one named user or role. Fails with {@code problem} unless there is exactly one argument. */
    public int runWithName(List<String> words, String problem, NamedWork work) throws InterruptedException {
        return words.size() == 1
                ? runClusterCommand(session -> work.run(session, words.getFirst()))
                : usageError(problem);
    }

    /** Prints the result of a user or role command, and returns the success status. */
    public int succeed(String line) {
        (console.isTerminal() ? console.out() : console.rawOut()).println(line);
        return CtlExitCode.OK;
    }

    /** Prints a usage error of a member, user or role command, and returns the exit status. */
    public int usageError(String problem) {
        console.err().println(problem);
        console.err().println("Try: " + commandName() + " --help");
        return CtlExitCode.BAD_ARGUMENTS;
    }

    /** Prints the failure of a member, user or role command, and returns the exit status. */
    public int fail(String problem) {
        console.err().println(problem);
        return CtlExitCode.FAILED;
    }

    /** Runs a command against the given endpoints, without discovering the other members. */
    public int runOnGivenEndpoints(Work work) throws InterruptedException {
        return connectAndRun(work, Mode.GIVEN);
    }

    private int connectAndRun(Work work, Mode mode) throws InterruptedException {
        boolean discoversMembers = !connection.noSync() && mode != Mode.GIVEN;
        List<Endpoint> given;
        ClientOptions options;
        try {
            given = connection.endpoints();
            options = connection.clientOptions(console);
        } catch (LocalChecks.ClusterGoneException e) {
            console.err().println(e.getMessage());
            return discoversMembers ? CtlExitCode.BAD_CONNECTION : failedRequestStatus(mode);
        } catch (IOException | IllegalArgumentException e) {
            console.err().println(e.getMessage());
            return CtlExitCode.BAD_ARGUMENTS;
        }
        if (!discoversMembers) {
            return runOnEndpoints(work, mode, given, options);
        }
        debug("start to sync cluster using endpoints(" + joined(given, ",") + ")");
        List<Endpoint> endpoints = given;
        try (V2Client first = new V2Client(given, options)) {
            endpoints =
                    advertised(session(first, options).send(V2Client::members).value());
        } catch (EtcdException e) {
            if (CtlErrors.isConnectionFailure(e)) {
                console.err().print(CtlErrors.fullMessage(e));
                connection.advice(e).ifPresent(console.err()::println);
                return CtlExitCode.BAD_CONNECTION;
            }
            // Member discovery failed. Continue with the given endpoints, as etcdctl does.
        } catch (CtlException e) {
            console.err().println("Error:  " + e.problem());
            return CtlExitCode.BAD_CONNECTION;
        }
        if (endpoints.isEmpty()) {
            return reportNoEndpoints(given);
        }
        debug("got endpoints(" + joined(endpoints, ",") + ") after sync");
        return runOnEndpoints(work, mode, endpoints, options);
    }

    private int runOnEndpoints(Work work, Mode mode, List<Endpoint> endpoints, ClientOptions options)
            throws InterruptedException {
        debug("Cluster-Endpoints: " + joined(endpoints, ", "));
        try (V2Client client = new V2Client(endpoints, options)) {
            return run(work, session(client, options), mode);
        }
    }

    private int run(Work work, CtlSession session, Mode mode) throws InterruptedException {
        try {
            return work.run(session);
        } catch (EtcdException e) {
            return switch (mode) {
                case KEYS, GIVEN -> {
                    console.err().print(CtlErrors.fullMessage(e));
                    connection.advice(e).ifPresent(console.err()::println);
                    if (requiredKey.isPresent()) {
                        V3KeyHint.of(e, requiredKey.get(), session.options()).ifPresent(console.err()::println);
                    }
                    yield CtlExitCode.SERVER_ERROR;
                }
                case CLUSTER -> {
                    console.err().println(CtlErrors.summary(e));
                    console.err().print(CtlErrors.advice(e));
                    yield CtlExitCode.FAILED;
                }
            };
        } catch (CtlException e) {
            console.err().println((mode == Mode.CLUSTER ? "" : "Error:  ") + e.problem());
            return switch (e.kind()) {
                case ARGUMENTS -> {
                    console.err().println("Try: " + commandName() + " --help");
                    yield CtlExitCode.BAD_ARGUMENTS;
                }
                case DEADLINE -> failedRequestStatus(mode);
            };
        } catch (IOException e) {
            console.err().println("Error:  " + e.getMessage());
            return CtlExitCode.FAILED;
        }
    }

    private static int failedRequestStatus(Mode mode) {
        return mode == Mode.CLUSTER ? CtlExitCode.FAILED : CtlExitCode.SERVER_ERROR;
    }

    private String commandName() {
        CommandLine command = spec.commandLine();
        while (command.getParseResult().hasSubcommand()) {
            command = command.getParseResult().subcommand().commandSpec().commandLine();
        }
        return command.getCommandSpec().qualifiedName();
    }

    private CtlSession session(V2Client client, ClientOptions options) {
        return new CtlSession(client, options, connection.totalTimeout());
    }

    private int reportNoEndpoints(List<Endpoint> given) {
        console.err().println("etcd cluster has no published client endpoints.");
        console.err()
                .println("Try '--no-sync' if you want to access non-published client endpoints("
                        + joined(given, ",")
                        + ").");
        console.err().println("Error:  client: no endpoints available");
        return CtlExitCode.SERVER_ERROR;
    }

    private void debug(String line) {
        if (connection.debug()) {
            console.err().println(line);
        }
    }

    /** The client URLs of all members. */
    private static List<Endpoint> advertised(List<Member> members) {
        List<Endpoint> all = new ArrayList<>();
        for (Member member : members) {
            for (URI url : member.clientUrls()) {
                try {
                    all.add(new Endpoint(url));
                } catch (IllegalArgumentException _) {
                    // Skip a URL that this client does not support.
                }
            }
        }
        return all;
    }

    private static String joined(List<Endpoint> endpoints, String separator) {
        return endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(separator));
    }
}
