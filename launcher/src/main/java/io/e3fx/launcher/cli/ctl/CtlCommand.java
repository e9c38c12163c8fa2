package io.e3fx.launcher.cli.ctl;

import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Member;
import io.e3fx.launcher.client.v2.V2Client;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code e3fx ctl}: connects as its options say and hands the connection to the command. */
@Command(
        name = "ctl",
        description = {
            "Manage keys and members, like etcdctl with ETCDCTL_API=2.",
            "Supported commands have the same options, output and exit statuses.",
            "Commands that exist only in v3, such as put, use the v3 API: see 'e3fx etcdctl'."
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
final class CtlCommand implements Callable<Integer> {

    /** The work of a command with a connection; it returns the exit status. */
    @FunctionalInterface
    interface Work {
        int run(CtlSession session) throws EtcdException, CtlException, IOException, InterruptedException;
    }

    /** The same about the user or role with this name. */
    @FunctionalInterface
    interface NamedWork {
        int run(CtlSession session, String name) throws EtcdException, CtlException, IOException, InterruptedException;
    }

    /** How a command tells what went wrong, and what it then ends with. */
    private enum Manner {
        /** At length, with its own status for what members refuse. */
        KEYS,
        /** The endpoints as given, as for keys, without learning the members first. */
        GIVEN,
        /** Briefly. */
        CLUSTER
    }

    /** The level of etcd's API and of its etcdctl that this stands in for. */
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

    CtlCommand(Console console, ConnectionOptions connection) {
        this.console = console;
        this.connection = connection;
    }

    @Override
    public Integer call() {
        if (version) {
            String ours = CtlCommand.class.getPackage().getImplementationVersion();
            console.out().println("etcdctl version: " + API_LEVEL);
            console.out().println("API version: 2");
            console.out().println("e3fx version: " + (ours == null ? "(not packaged)" : ours));
        } else {
            spec.commandLine().usage(console.out());
        }
        return CtlExitCode.OK;
    }

    Console console() {
        return console;
    }

    Output output() {
        return new Output(console, format);
    }

    /** Learns the members, as etcdctl does, and works with all of them on keys. */
    int keys(Work work) throws InterruptedException {
        return connected(work, Manner.KEYS);
    }

    /** The same for a key that must exist, the first argument: if it is missing but exists in v3, a hint says so. */
    int existingKey(List<String> arguments, Work work) throws InterruptedException {
        requiredKey = arguments.stream().findFirst();
        return keys(work);
    }

    /** The same for members, users and roles, whose failures etcdctl tells in fewer words. */
    int cluster(Work work) throws InterruptedException {
        return connected(work, Manner.CLUSTER);
    }

    /** The same for the user or role with this name; {@code problem} says that it needs exactly one word. */
    int named(List<String> words, String problem, NamedWork work) throws InterruptedException {
        return words.size() == 1 ? cluster(session -> work.run(session, words.getFirst())) : refuse(problem);
    }

    /** Says what a command about users or roles has done. */
    int done(String line) {
        console.out().println(line);
        return CtlExitCode.OK;
    }

    /** Wrong arguments of a command about members, users or roles. */
    int refuse(String problem) {
        console.err().println(problem);
        console.err().println("Try: " + commandName() + " --help");
        return CtlExitCode.BAD_ARGUMENTS;
    }

    /** Says what a command about members, users or roles found. */
    int fail(String problem) {
        console.err().println(problem);
        return CtlExitCode.FAILED;
    }

    /** Works with the endpoints that were given, without learning others. */
    int given(Work work) throws InterruptedException {
        return connected(work, Manner.GIVEN);
    }

    private int connected(Work work, Manner manner) throws InterruptedException {
        List<Endpoint> given;
        ClientOptions options;
        try {
            given = connection.endpoints();
            options = connection.clientOptions(console);
        } catch (IOException | IllegalArgumentException e) {
            console.err().println(e.getMessage());
            return CtlExitCode.BAD_ARGUMENTS;
        }
        if (connection.noSync() || manner == Manner.GIVEN) {
            return work(work, manner, given, options);
        }
        debug("start to sync cluster using endpoints(" + joined(given, ",") + ")");
        List<Endpoint> endpoints = given;
        try (V2Client first = new V2Client(given, options)) {
            endpoints = advertised(session(first).ask(V2Client::members).value());
        } catch (EtcdException e) {
            if (CtlErrors.isConnection(e)) {
                console.err().print(CtlErrors.whole(e));
                connection.advice(e).ifPresent(console.err()::println);
                return CtlExitCode.BAD_CONNECTION;
            }
            // As in etcdctl, the given endpoints may be enough.
        } catch (CtlException e) {
            console.err().println("Error:  " + e.problem());
            return CtlExitCode.BAD_CONNECTION;
        }
        if (endpoints.isEmpty()) {
            return nothingPublished(given);
        }
        debug("got endpoints(" + joined(endpoints, ",") + ") after sync");
        return work(work, manner, endpoints, options);
    }

    private int work(Work work, Manner manner, List<Endpoint> endpoints, ClientOptions options)
            throws InterruptedException {
        debug("Cluster-Endpoints: " + joined(endpoints, ", "));
        try (V2Client client = new V2Client(endpoints, options)) {
            return run(work, session(client), manner, options);
        }
    }

    private int run(Work work, CtlSession session, Manner manner, ClientOptions options) throws InterruptedException {
        try {
            return work.run(session);
        } catch (EtcdException e) {
            return switch (manner) {
                case KEYS, GIVEN -> {
                    console.err().print(CtlErrors.whole(e));
                    connection.advice(e).ifPresent(console.err()::println);
                    if (requiredKey.isPresent()) {
                        V3KeyHint.of(e, requiredKey.get(), options).ifPresent(console.err()::println);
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
            console.err().println((manner == Manner.CLUSTER ? "" : "Error:  ") + e.problem());
            return switch (e.kind()) {
                case ARGUMENTS -> {
                    console.err().println("Try: " + commandName() + " --help");
                    yield CtlExitCode.BAD_ARGUMENTS;
                }
                case DEADLINE -> manner == Manner.CLUSTER ? CtlExitCode.FAILED : CtlExitCode.SERVER_ERROR;
            };
        } catch (IOException e) {
            console.err().println("Error:  " + e.getMessage());
            return CtlExitCode.FAILED;
        }
    }

    private String commandName() {
        CommandLine command = spec.commandLine();
        while (command.getParseResult().hasSubcommand()) {
            command = command.getParseResult().subcommand().commandSpec().commandLine();
        }
        return command.getCommandSpec().qualifiedName();
    }

    private CtlSession session(V2Client client) {
        return new CtlSession(client, connection.totalTimeout());
    }

    private int nothingPublished(List<Endpoint> given) {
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
                    // A URL that only others can use.
                }
            }
        }
        return all;
    }

    private static String joined(List<Endpoint> endpoints, String separator) {
        return endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(separator));
    }
}
