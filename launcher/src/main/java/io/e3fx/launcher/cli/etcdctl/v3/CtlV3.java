package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.UnavailableException;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.os.NativeText;
import io.e3fx.text.GoFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The v3 commands of {@code e3fx etcdctl} and {@code e3fx ctl}. */
public final class CtlV3 {

    @FunctionalInterface
    private interface Action {
        void run(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException;
    }

    /** The conventional exit status after Ctrl+C. */
    private static final int INTERRUPTED = 130;

    private static final String NO_CLUSTER =
            "No endpoints were specified: use --endpoints URL[,URL] or $ETCDCTL_ENDPOINTS. For a local cluster,"
                    + " 'e3fx up' starts one, and 'e3fx env' prints its variables.";

    private static final String API_LEVEL = "3.4";

    /** The etcdctl options that e3fx does not support. */
    private static final Set<String> UNSUPPORTED = Set.of(
            "--data-dir",
            "--debug",
            "--discovery-srv",
            "-d",
            "--discovery-srv-name",
            "--insecure-discovery",
            "--keepalive-time",
            "--keepalive-timeout");

    private final String commandName;
    private final Console console;
    private final Map<String, String> environment;
    private final Predicate<String> isCalled;
    private final CommandLine line;
    private Optional<Function<V3Arguments, V3Connection>> connection = Optional.empty();
    private LocalChecks local = LocalChecks.NONE;

    /**
     * Builds the parser. To start faster, it defines options only for the subcommands that {@code isCalled} accepts.
     *
     * @param isCalled tests whether this invocation might run the subcommand with a given name
     */
    private CtlV3(String commandName, Console console, Map<String, String> environment, Predicate<String> isCalled) {
        this.commandName = commandName;
        this.console = console;
        this.environment = environment;
        this.isCalled = isCalled;
        this.line = commandLine();
    }

    /** Returns the command tree for help and completion. Use {@link #run} to execute a command. */
    public static CommandLine subcommand(String name, Console console, Map<String, String> environment) {
        return new CtlV3(name, console, environment, _ -> true).line.setCommandName(name);
    }

    /**
     * Runs one command and returns its exit status.
     *
     * @param name {@code ctl} or {@code etcdctl}, for help and error messages
     * @param environment the source of the {@code ETCDCTL_*} variables
     * @param arguments the arguments after the name
     */
    public static int run(
            String name, Console console, Map<String, String> environment, List<String> arguments, LocalChecks local) {
        CtlV3 ctl = new CtlV3(name, console, environment, isPrefixedIn(arguments));
        ctl.local = local;
        return ctl.execute(arguments);
    }

    static int runOn(
            Function<V3Arguments, V3Connection> connection,
            Console console,
            Map<String, String> environment,
            List<String> arguments) {
        CtlV3 ctl = new CtlV3("etcdctl", console, environment, isPrefixedIn(arguments));
        ctl.connection = Optional.of(connection);
        return ctl.execute(arguments);
    }

    private static Predicate<String> isPrefixedIn(List<String> arguments) {
        return name -> arguments.stream().anyMatch(word -> !word.isEmpty() && name.startsWith(word));
    }

    private int execute(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        words.subList(0, words.contains("--") ? words.indexOf("--") : words.size())
                .removeIf(CtlV3::disablesUnsupportedOption);
        return line.execute(CommandWords.canonical(line, words).toArray(String[]::new));
    }

    private static boolean disablesUnsupportedOption(String word) {
        String[] parts = word.split("=", 2);
        boolean isBoolean = parts[0].equals("--debug") || parts[0].equals("--insecure-discovery");
        return isBoolean
                && parts.length == 2
                && !GoFormat.parseBoolean(parts[1]).orElse(true);
    }

    /** Parses a nested command, such as one line of a transaction. */
    V3Arguments arguments(List<String> words) {
        ParseResult parsed = new CtlV3(commandName, console, environment, words::contains)
                .line.parseArgs(words.toArray(String[]::new));
        return new V3Arguments(parsed.subcommand(), parsed, environment);
    }

    private CommandLine commandLine() {
        CommandLine ctl = group("e3fx " + commandName, "Manage keys and members, like etcdctl with the v3 API.");
        ctl.getCommandSpec()
                .usageMessage()
                .footer(
                        "",
                        "Examples:",
                        "  e3fx etcdctl put greeting Hello",
                        "  e3fx etcdctl get --prefix greet -w json",
                        "  e3fx etcdctl endpoint health --cluster");
        V3Flag.GLOBAL.forEach(flag -> ctl.getCommandSpec().addOption(flag.spec(false)));
        add(
                ctl,
                "put",
                "KEY [VALUE]",
                "Set a key; if the value is omitted, it is read from standard input.",
                V3KeyCommands::put,
                V3Flag.PREV_KV,
                V3Flag.LEASE,
                V3Flag.IGNORE_VALUE,
                V3Flag.IGNORE_LEASE);
        add(
                ctl,
                "get",
                "KEY [RANGE_END]",
                "Print keys and their values.",
                V3KeyCommands::get,
                V3Flag.PREFIX,
                V3Flag.FROM_KEY,
                V3Flag.REV,
                V3Flag.LIMIT,
                V3Flag.SORT_BY,
                V3Flag.ORDER,
                V3Flag.KEYS_ONLY,
                V3Flag.PRINT_VALUE_ONLY,
                V3Flag.COUNT_ONLY,
                V3Flag.CONSISTENCY);
        add(
                ctl,
                "del",
                "KEY [RANGE_END]",
                "Delete keys.",
                V3KeyCommands::delete,
                V3Flag.PREFIX,
                V3Flag.FROM_KEY,
                V3Flag.PREV_KV);
        add(
                ctl,
                "txn",
                "",
                "Run a transaction read from standard input.",
                new V3TxnCommand(this)::run,
                V3Flag.INTERACTIVE);
        add(
                ctl,
                "watch",
                "KEY [RANGE_END]",
                "Watch keys and print events until Ctrl+C.",
                session -> V3WatchCommand.run(session, this::arguments),
                V3Flag.INTERACTIVE,
                V3Flag.PROGRESS_NOTIFY,
                V3Flag.PREFIX,
                V3Flag.REV,
                V3Flag.PREV_KV);
        add(
                ctl,
                "compaction",
                "REVISION",
                "Compact the history before a revision.",
                V3KeyCommands::compact,
                V3Flag.PHYSICAL);
        CommandLine lease = group(ctl, "lease", "Manage leases; keys attached to a lease are deleted when it expires.");
        add(lease, "grant", "SECONDS", "Grant a lease.", V3LeaseCommands::grant);
        add(lease, "revoke", "ID", "Revoke a lease and delete its keys.", V3LeaseCommands::revoke);
        add(lease, "timetolive", "ID", "Show the remaining TTL of a lease.", V3LeaseCommands::timeToLive, V3Flag.KEYS);
        add(lease, "list", "", "List all leases.", V3LeaseCommands::list);
        add(lease, "keep-alive", "ID", "Keep a lease alive until Ctrl+C.", V3LeaseCommands::keepAlive, V3Flag.ONCE);
        CommandLine member = group(ctl, "member", "Manage cluster members.");
        add(member, "list", "", "List the members.", V3MemberCommands::list);
        add(
                member,
                "add",
                "NAME",
                "Add a member and print the settings to start it with.",
                V3MemberCommands::add,
                V3Flag.PEER_URLS,
                V3Flag.LEARNER);
        add(member, "remove", "ID", "Remove a member.", V3MemberCommands::remove);
        add(member, "update", "ID", "Update the peer URLs of a member.", V3MemberCommands::update, V3Flag.PEER_URLS);
        add(member, "promote", "ID", "Promote a learner to a voting member.", V3MemberCommands::promote);
        CommandLine endpoint = group(ctl, "endpoint", "Query each endpoint in --endpoints.");
        add(endpoint, "health", "", "Check the health of each endpoint.", V3MemberCommands::health, V3Flag.CLUSTER);
        add(
                endpoint,
                "status",
                "",
                "Print the version, database size, leader and Raft indexes.",
                V3MemberCommands::status,
                V3Flag.CLUSTER);
        CommandLine alarm = group(ctl, "alarm", "Manage cluster alarms, such as NOSPACE.");
        add(alarm, "list", "", "List the active alarms.", V3MaintenanceCommands::listAlarms);
        add(alarm, "disarm", "", "Disarm all alarms, and print them.", V3MaintenanceCommands::disarm);
        add(
                ctl,
                "defrag",
                "",
                "Free the space of compacted history on each endpoint.",
                V3MaintenanceCommands::defragment,
                V3Flag.CLUSTER);
        add(ctl, "move-leader", "ID", "Transfer leadership to another member.", V3MemberCommands::moveLeader);
        CommandLine snapshot = group(ctl, "snapshot", "Save or inspect a backup.");
        add(snapshot, "save", "FILE", "Save a member's database to a file.", V3SnapshotCommands::save);
        add(
                snapshot,
                "status",
                "FILE",
                "Print a snapshot's hash, revision, row count and size.",
                V3SnapshotCommands::status);
        add(
                ctl,
                "lock",
                "NAME [-- PROGRAM [ARGUMENT...]]",
                "Hold a lock until Ctrl+C, or while a program runs.",
                V3LockCommands::lock,
                V3Flag.TTL);
        add(
                ctl,
                "elect",
                "NAME [PROPOSAL]",
                "Campaign in an election and lead until Ctrl+C, or observe it.",
                V3LockCommands::elect,
                V3Flag.LISTEN);
        addUnsupported(ctl, "check", "make-mirror", "migrate");
        addUnsupported(endpoint, "hashkv");
        addUnsupported(snapshot, "restore");

        CommandLine auth = group(ctl, "auth", "Enable or disable authentication.");
        add(auth, "enable", "", "Enable authentication.", V3AuthCommands::enable);
        add(auth, "disable", "", "Disable authentication.", V3AuthCommands::disable);
        add(auth, "status", "", "Show whether authentication is enabled.", V3AuthCommands::status);
        CommandLine user = group(ctl, "user", "Manage users.");
        add(
                user,
                "add",
                "NAME[:PASSWORD]",
                "Add a user; prompts if the password is omitted.",
                V3AuthCommands::addUser,
                V3Flag.NEW_USER_PASSWORD,
                V3Flag.NO_PASSWORD,
                V3Flag.INTERACTIVE);
        add(user, "delete", "NAME", "Delete a user.", V3AuthCommands::deleteUser);
        add(user, "get", "NAME", "Print a user's roles.", V3AuthCommands::getUser, V3Flag.DETAIL);
        add(user, "list", "", "List all users.", V3AuthCommands::listUsers);
        add(user, "passwd", "NAME", "Change a user's password.", V3AuthCommands::changePassword, V3Flag.INTERACTIVE);
        add(user, "grant-role", "NAME ROLE", "Grant a role to a user.", V3AuthCommands::grantRole);
        add(user, "revoke-role", "NAME ROLE", "Revoke a role from a user.", V3AuthCommands::revokeRole);
        CommandLine role = group(ctl, "role", "Manage roles and their permissions.");
        add(role, "add", "NAME", "Add a role.", V3AuthCommands::addRole);
        add(role, "delete", "NAME", "Delete a role.", V3AuthCommands::deleteRole);
        add(role, "get", "NAME", "Print a role's permissions.", V3AuthCommands::getRole);
        add(role, "list", "", "List all roles.", V3AuthCommands::listRoles);
        add(
                role,
                "grant-permission",
                "NAME read|write|readwrite KEY [RANGE_END]",
                "Grant a permission to a role.",
                V3AuthCommands::grantPermission,
                V3Flag.PREFIX,
                V3Flag.FROM_KEY);
        add(
                role,
                "revoke-permission",
                "NAME KEY [RANGE_END]",
                "Revoke a permission from a role.",
                V3AuthCommands::revokePermission,
                V3Flag.PREFIX,
                V3Flag.FROM_KEY);
        add(ctl, "version", "", "Print the version.", this::version);
        CommandLine help =
                new CommandLine(isCalled.test("help") ? new CommandLine.HelpCommand() : CommandSpec.create());
        help.getCommandSpec().usageMessage().header(new String[0]).description("Show help for a command.");
        ctl.addSubcommand("help", help);
        configure(ctl);
        return ctl;
    }

    private void configure(CommandLine ctl) {
        ctl.setOut(new PrintWriter(console.rawOut(), true, StandardCharsets.UTF_8));
        ctl.setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8));
        GoTypes.registerBooleans(ctl);
        ctl.setColorScheme(AnsiColours.of(console, environment).helpScheme());
        ctl.setExpandAtFiles(false);
        ctl.setOverwrittenOptionsAllowed(true);
        ctl.setExecutionStrategy(this::execute);
        ctl.setParameterExceptionHandler((problem, _) -> reportUsageError(problem));
    }

    private static CommandLine group(CommandLine parent, String name, String description) {
        CommandLine group = group(name, description);
        parent.addSubcommand(name, group);
        return group;
    }

    private static CommandLine group(String name, String description) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.usageMessage().description(description).synopsisSubcommandLabel("COMMAND");
        return new CommandLine(withHelp(spec));
    }

    private void add(
            CommandLine parent, String name, String words, String description, Action action, V3Flag... flags) {
        if (parent.getParent() != null && !isCalled.test(parent.getCommandName())) {
            return;
        }
        CommandSpec spec = CommandSpec.wrapWithoutInspection(action).name(name);
        String synopsis = parent.getCommandSpec().qualifiedName() + " " + name + " [OPTIONS] " + words;
        spec.usageMessage().description(description).customSynopsis(synopsis.strip());
        if (!isCalled.test(name)) {
            parent.addSubcommand(name, spec);
            return;
        }
        spec.addPositional(PositionalParamSpec.builder()
                .index("0..*")
                .arity("0..*")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .hidden(true)
                .build());
        for (V3Flag flag : flags) {
            spec.addOption(flag.spec(false));
        }
        V3Flag.GLOBAL.forEach(flag -> spec.addOption(flag.spec(true)));
        parent.addSubcommand(name, new CommandLine(withHelp(spec)));
    }

    /** Adds hidden commands that only report that e3fx lacks them. They also make a prefix ambiguous, as in etcdctl. */
    private static void addUnsupported(CommandLine parent, String... names) {
        for (String name : names) {
            Action rejection = _ -> {
                throw new V3CommandException(unsupported(name));
            };
            CommandSpec spec = CommandSpec.wrapWithoutInspection(rejection).name(name);
            spec.usageMessage().hidden(true);
            spec.parser().unmatchedArgumentsAllowed(true);
            parent.addSubcommand(name, spec);
        }
    }

    private static String unsupported(String word) {
        return word + " is not supported by e3fx; use etcd's own etcdctl";
    }

    private static CommandSpec withHelp(CommandSpec spec) {
        return spec.addOption(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build());
    }

    private int execute(ParseResult parsed) {
        Integer help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        ParseResult command = parsed;
        while (command.hasSubcommand()) {
            command = command.subcommand();
        }
        if (!(command.commandSpec().userObject() instanceof Action action)) {
            command.commandSpec().commandLine().usage(console.rawOut());
            return 0;
        }
        V3Arguments arguments = new V3Arguments(command, parsed, environment);
        Optional<String> notText = NativeText.checkText(arguments.texts());
        if (notText.isPresent()) {
            return fail(V3CommandException.FAILED, notText.get());
        }
        StopSignal signal = new StopSignal(console);
        int status = V3CommandException.FAILED;
        try {
            status = run(action, arguments, signal);
            return status;
        } finally {
            signal.finish(status);
        }
    }

    private int run(Action action, V3Arguments arguments, StopSignal signal) {
        try (V3Session session =
                new V3Session(console, arguments, connection.map(open -> open.apply(arguments)), signal, local)) {
            action.run(session);
            return 0;
        } catch (V3CommandException e) {
            return fail(e.status(), String.valueOf(e.getMessage()));
        } catch (EtcdException e) {
            int status = fail(V3CommandException.FAILED, V3Session.problem(e));
            if (e instanceof UnavailableException
                    && connection.isEmpty()
                    && arguments.text(V3Flag.ENDPOINTS).equals(V3Flag.ENDPOINTS.defaultValue())) {
                console.err().println(NO_CLUSTER);
            }
            return status;
        } catch (InvalidPathException e) {
            return fail(V3CommandException.FAILED, NativeText.describe(e));
        } catch (IOException | TypeConversionException | IllegalArgumentException e) {
            return fail(V3CommandException.FAILED, String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            return INTERRUPTED;
        }
    }

    private int fail(int status, String problem) {
        if (!problem.isEmpty()) {
            console.err().println("Error: " + problem);
        }
        return status;
    }

    private int reportUsageError(ParameterException problem) {
        String name = problem.getCommandLine().getCommandSpec().qualifiedName();
        String message = String.valueOf(problem.getMessage());
        if (problem instanceof UnmatchedArgumentException unmatched) {
            String word = unmatched.getUnmatched().getFirst().split("=", 2)[0];
            boolean isFlag = unmatched.isUnknownOption();
            message = "unknown " + (isFlag ? "flag: " + word : "command \"" + word + "\" for \"" + name + "\"");
            if (UNSUPPORTED.contains(word)) {
                message = unsupported(word);
            } else if (V2Words.COMMANDS.contains(word)) {
                message += ": " + V2Words.advice(word);
            } else if (V2Words.OPTIONS.contains(word)) {
                message += ": " + word + " is a v2 flag; to select v2, set ETCDCTL_API=2, or use 'e3fx env --api 2'";
            }
        }
        fail(V3CommandException.FAILED, message);
        console.err().println("Try: " + name + " --help");
        return V3CommandException.FAILED;
    }

    private void version(V3Session session) {
        String ours = CtlV3.class.getPackage().getImplementationVersion();
        session.output().line("etcdctl version: 3.4.23");
        session.output().line("API version: " + API_LEVEL);
        session.output().line("e3fx version: " + (ours == null ? "(not packaged)" : ours));
    }
}
