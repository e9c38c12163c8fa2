package io.e3fx.launcher.cli;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cli.cluster.DownCommand;
import io.e3fx.launcher.cli.cluster.EjectCommand;
import io.e3fx.launcher.cli.cluster.EnvCommand;
import io.e3fx.launcher.cli.cluster.LogsCommand;
import io.e3fx.launcher.cli.cluster.LsCommand;
import io.e3fx.launcher.cli.cluster.PsCommand;
import io.e3fx.launcher.cli.cluster.ResetCommand;
import io.e3fx.launcher.cli.cluster.RunCommand;
import io.e3fx.launcher.cli.cluster.SaveCommand;
import io.e3fx.launcher.cli.cluster.StatusCommand;
import io.e3fx.launcher.cli.cluster.UpCommand;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.LocalClusterChecks;
import io.e3fx.launcher.cli.diagnostics.BenchCommand;
import io.e3fx.launcher.cli.diagnostics.DoctorCommand;
import io.e3fx.launcher.cli.diagnostics.DuCommand;
import io.e3fx.launcher.cli.diagnostics.ExperimentCommand;
import io.e3fx.launcher.cli.etcdctl.ApiVariables;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import io.e3fx.launcher.cli.etcdctl.V3Fallback;
import io.e3fx.launcher.cli.etcdctl.v2.Ctl;
import io.e3fx.launcher.cli.etcdctl.v3.CtlV3;
import io.e3fx.launcher.cli.etcdctl.v3.V2Words;
import io.e3fx.launcher.cli.members.ClientFaultCommand;
import io.e3fx.launcher.cli.members.FaultCommands;
import io.e3fx.launcher.cli.members.LeadCommand;
import io.e3fx.launcher.cli.members.LifecycleCommand;
import io.e3fx.launcher.cli.members.MembershipCommands;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cli.transfer.ExportCommand;
import io.e3fx.launcher.cli.transfer.ImportCommand;
import io.e3fx.launcher.cli.transfer.RecoverCommand;
import io.e3fx.launcher.cluster.UserCaches;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import io.e3fx.os.NativeText;
import io.e3fx.os.ProcessArguments;
import io.e3fx.os.StandardStreams;
import io.e3fx.text.SimilarWord;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of all {@code e3fx} commands except {@code app} and {@code node}, which are separate programs. */
public final class Main {

    private static final String CTL = "ctl";
    private static final String ETCDCTL = "etcdctl";
    private static final String HELP = "help";
    private static final String COMPLETION = "completion";

    private Main() {}

    /** Runs one command and exits with its status. */
    public static void main(String[] args) {
        if (args.length > 0 && !args[0].equals(ETCDCTL)) {
            // Initialize BigDecimal in the background. Jackson needs the class later, and initializing it takes as long
            // as parsing the arguments.
            Thread.ofPlatform().daemon().start(() -> {
                var _ = BigDecimal.ONE.signum();
            });
        }

        StandardStreams.useUtf8();
        UserCaches.fillInBackground();
        System.exit(run(Console.ofProcess(), ProcessArguments.environment(), ProcessArguments.of(Main.class, args)));
    }

    /** Runs one command; returns its exit status. */
    public static int run(Console console, Map<String, String> environment, String... args) {
        String name = args.length > 0 ? args[0] : "";
        List<String> rest = Arrays.stream(args).skip(1).toList();
        if (!defaultsToV3(name, environment)) {
            return parseAndRun(console, environment, args);
        }
        V2Words v2 = V2Words.in(rest);
        if (v2.hasPeersFlag()) {
            return parseAndRun(console, ApiVariables.forV2(environment), args);
        }
        if (v2.command().isPresent() && name.equals(CTL)) {
            if (v2.hasHelpFlag()) {
                return parseAndRun(console, environment, HELP, CTL, v2.command().get());
            }
            // The next get would use v3, and not find what this command has written.
            console.err().println("Error: " + V2Words.advice(v2.command().get()));
            return ExitCode.FAILED;
        }
        return CtlV3.run(name, console, environment, rest, new LocalClusterChecks(console, environment));
    }

    /** Whether this is {@code ctl} or {@code etcdctl}, and the commands that both APIs have use v3. */
    private static boolean defaultsToV3(String name, Map<String, String> environment) {
        String api = environment.getOrDefault("ETCDCTL_API", "");
        return switch (name) {
            case CTL -> api.equals("3");
            case ETCDCTL -> !api.equals("2");
            default -> false;
        };
    }

    private static int parseAndRun(Console console, Map<String, String> environment, String... args) {
        String name = args.length > 0 ? args[0] : "";
        boolean isCtl = name.equals(CTL) || name.equals(ETCDCTL);
        Optional<String> notText = NativeText.checkText(List.of(args));
        if (notText.isPresent()) {
            console.err().println("e3fx: " + notText.get());
            return isCtl ? ExitCode.FAILED : ExitCode.USAGE;
        }
        CommandLine line;
        try {
            line = commandLine(console, environment, name);
        } catch (InvalidPathException e) {
            console.err().println("e3fx: cannot access the data directory " + NativeText.withAdvice(e.getInput()));
            return ExitCode.FAILED;
        }
        try {
            return isCtl
                    ? runV2(line, name, List.of(args).subList(1, args.length), console, environment)
                    : line.execute(args);
        } catch (ParameterException e) {
            return reportUsageError(e, console);
        }
    }

    /** Builds the parser with all subcommands. */
    static CommandLine commandLine(Console console, Map<String, String> environment) {
        return commandLine(console, environment, HELP);
    }

    /**
     * Builds the parser. To start faster, adds only the subcommand {@code commandName}. For help, completion or an
     * unknown command, adds all subcommands.
     */
    private static CommandLine commandLine(Console console, Map<String, String> environment, String commandName) {
        CommandLine line = new CommandLine(new E3fxCommand(console));
        Map<String, Supplier<Object>> commands = commands(CommandContext.of(console, environment));
        boolean needsAll =
                !commands.containsKey(commandName) || commandName.equals(HELP) || commandName.equals(COMPLETION);
        commands.forEach((name, command) -> {
            if (needsAll || name.equals(commandName)) {
                line.addSubcommand(name, command.get());
            }
        });
        addHelp(line);
        CommandGroups.replaceCommandList(line);
        if (needsAll || commandName.equals(CTL)) {
            // Help and completion list the etcdctl subcommand, and ctl inspects it to recognize v3-only commands. It
            // already has its own help options, so it must be added after addHelp.
            line.addSubcommand(CtlV3.subcommand(ETCDCTL, console, environment));
        }
        line.getCommandSpec()
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .description("Show the version.")
                        .build());
        configure(line, console);
        line.setColorScheme(AnsiColours.of(console, environment).helpScheme());
        ignoreEnumCase(line);
        return line;
    }

    /** The subcommands by name. {@link CommandGroups} orders them in the help. */
    private static Map<String, Supplier<Object>> commands(CommandContext context) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("up", () -> new UpCommand(context));
        commands.put("down", () -> new DownCommand(context));
        commands.put("run", () -> new CommandLine(new RunCommand(context)).setStopAtPositional(true));
        commands.put("ps", () -> new PsCommand(context));
        commands.put("status", () -> new StatusCommand(context));
        commands.put("ls", () -> new LsCommand(context));
        commands.put("logs", () -> new LogsCommand(context));
        for (LifecycleCommand.Kind kind : LifecycleCommand.Kind.values()) {
            commands.put(kind.commandName(), () -> LifecycleCommand.commandLine(context, kind));
        }
        commands.put("lead", () -> new LeadCommand(context));
        commands.put("isolate", () -> new FaultCommands.Isolate(context));
        commands.put("slow", () -> new FaultCommands.Slow(context));
        commands.put("fault", () -> new ClientFaultCommand(context));
        commands.put("heal", () -> new FaultCommands.Heal(context));
        commands.put("experiment", () -> new ExperimentCommand(context));
        commands.put("add", () -> new MembershipCommands.Add(context));
        commands.put("promote", () -> new MembershipCommands.Promote(context));
        commands.put("remove", () -> new MembershipCommands.Remove(context));
        commands.put("wipe", () -> new MembershipCommands.Wipe(context));
        commands.put("reset", () -> new ResetCommand(context));
        commands.put("save", () -> new SaveCommand(context));
        commands.put("import", () -> new ImportCommand(context));
        commands.put("export", () -> new ExportCommand(context));
        commands.put("recover", () -> new RecoverCommand(context));
        commands.put("eject", () -> new EjectCommand(context));
        commands.put("env", () -> new EnvCommand(context));
        commands.put("bench", () -> new BenchCommand(context));
        commands.put("du", () -> new DuCommand(context));
        commands.put("doctor", () -> new DoctorCommand(context));
        commands.put(COMPLETION, () -> new CompletionCommand(context));
        commands.put(
                CTL,
                () -> Ctl.commandLine(
                                context.console(),
                                context.environment(),
                                new LocalClusterChecks(context.console(), context.environment()))
                        .addSubcommand(new HelpCommand(context.console())));
        commands.put(HELP, () -> new HelpCommand(context.console()));
        commands.put("version", () -> new VersionCommand(context.console()));
        return commands;
    }

    /** Makes enum values case-insensitive, except in {@code ctl}, which must behave like etcdctl. */
    private static void ignoreEnumCase(CommandLine line) {
        line.getSubcommands().forEach((name, command) -> {
            if (!name.equals(CTL)) {
                command.setCaseInsensitiveEnumValuesAllowed(true);
            }
        });
    }

    /** Runs an etcdctl command through the v2 API, or through v3 if the command exists only there. */
    private static int runV2(
            CommandLine line, String name, List<String> args, Console console, Map<String, String> environment) {
        CommandLine v2 = Objects.requireNonNull(line.getSubcommands().get(CTL));
        CommandLine v3 = Objects.requireNonNull(line.getSubcommands().get(ETCDCTL));
        Optional<V3Fallback> fallback = V3Fallback.of(v2, v3, args, environment);
        if (fallback.isPresent()) {
            if (console.isTerminal()) {
                console.err().println(V3Fallback.NOTE);
            }
            return runV3(fallback.get(), name, console, environment);
        }
        if (V3Fallback.appliesToMissingKey(environment)) {
            Ctl.setV3Get(
                    v2,
                    key -> V3Fallback.ofGet(v2, v3, args, environment, key)
                            .map(get -> runV3(get, name, console, environment)));
        }
        List<String> canonical = new ArrayList<>(List.of(CTL));
        canonical.addAll(Ctl.canonical(v2, args));
        return line.execute(canonical.toArray(String[]::new));
    }

    private static int runV3(V3Fallback fallback, String name, Console console, Map<String, String> environment) {
        return CtlV3.run(
                name,
                console,
                fallback.environment(),
                fallback.arguments(),
                new LocalClusterChecks(console, environment));
    }

    private static void addHelp(CommandLine line) {
        line.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help.")
                        .build());
        line.getSubcommands().values().stream().distinct().forEach(Main::addHelp);
    }

    private static void configure(CommandLine line, Console console) {
        line.setOut(new PrintWriter(console.rawOut(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8));
        // Do not treat a value such as @home as an argument file. If an option is repeated, the last value wins.
        line.setExpandAtFiles(false);
        line.setOverwrittenOptionsAllowed(true);
        GoTypes.registerBooleans(line);
        line.registerConverter(Path.class, Main::path);
        line.registerConverter(Duration.class, converter(TimeSpan::parse));
        line.registerConverter(ListenAddress.class, converter(ListenAddress::parse));
        line.registerConverter(MemberMemory.class, converter(MemberMemory::parse));
        line.registerConverter(ClientFault.Kind.class, converter(ClientFault.Kind::parse));
        line.setParameterExceptionHandler((problem, args) -> reportUsageError(problem, console));
        line.setExecutionExceptionHandler((failure, _, _) -> {
            if (failure instanceof InterruptedException) {
                // The user pressed Ctrl+C, and the signal determines the exit status.
                return ExitCode.FAILED;
            }
            if (failure instanceof InvalidPathException invalid) {
                console.err().println("e3fx: " + NativeText.describe(invalid));
                return ExitCode.FAILED;
            }
            String message = Optional.ofNullable(failure.getMessage()).orElse(failure.toString());
            boolean isOurs = failure instanceof CommandFailure
                    || failure instanceof ClusterException
                    || failure instanceof IOException;
            console.err().println("e3fx: " + (isOurs ? "" : "internal error: ") + message);
            return switch (failure) {
                case CommandFailure e -> e.exitCode();
                case NotRunningException _ -> ExitCode.NOT_RUNNING;
                default -> ExitCode.FAILED;
            };
        });
    }

    /** Reports the parser's {@link IllegalArgumentException} as a usage error with the same message. */
    private static <T> ITypeConverter<T> converter(Function<String, T> parser) {
        return text -> {
            try {
                return parser.apply(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        };
    }

    private static Path path(String name) {
        try {
            return NativeText.path(name);
        } catch (InvalidPathException e) {
            throw new TypeConversionException(NativeText.describe(e));
        }
    }

    /** Returns the error message for an unknown command or an unexpected argument. */
    private static String unknownCommandMessage(CommandLine line, String name) {
        if (line.getSubcommands().isEmpty()) {
            return "unexpected argument '" + name + "' for '"
                    + line.getCommandSpec().name() + "'";
        }
        return "unknown command '" + name + "'"
                + SimilarWord.closest(name, line.getSubcommands().keySet())
                        .map(near -> ": did you mean '" + near + "'?")
                        .orElse("");
    }

    /** Prints a usage error and a pointer to the help, and returns the exit status. */
    private static int reportUsageError(ParameterException problem, Console console) {
        CommandSpec command = problem.getCommandLine().getCommandSpec();
        boolean isCtl = command.qualifiedName().startsWith("e3fx " + CTL);
        if (problem instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
            String name = unmatched.getUnmatched().getFirst();
            if (isCtl) {
                console.err().println("No help topic for '" + name + "'");
                console.err().println("Try: " + command.qualifiedName() + " --help");
                return Ctl.status(problem);
            }
            console.err().println("e3fx: " + unknownCommandMessage(problem.getCommandLine(), name));
            console.err().println("Try: e3fx help");
            return ExitCode.USAGE;
        }
        String message = Optional.ofNullable(problem.getMessage())
                .orElse("invalid arguments")
                .lines()
                .findFirst()
                .orElse("");
        console.err().println(command.qualifiedName() + ": " + message);
        console.err().println("Try: " + command.qualifiedName() + " --help");
        return isCtl ? Ctl.status(problem) : ExitCode.USAGE;
    }
}
