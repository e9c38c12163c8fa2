package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.ExtraFlags;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code help [COMMAND…]}: prints the help of the named command. */
@Command(name = "help", aliases = "h", description = "Show help for a command.")
final class HelpCommand implements Callable<Integer> {

    private static final String APP_HELP = """
            Usage: e3fx app [FILE]
            Open the desktop app, as 'e3fx' alone does. If it is running, use its window.
                  [FILE]   Snapshot or other backup to open.

            Examples:
              e3fx app
              e3fx app backup.db""";

    private final Console console;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "COMMAND", description = "The command, such as 'etcdctl put'.")
    private List<String> path = new ArrayList<>();

    HelpCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws ClusterException, IOException, InterruptedException {
        // These are separate programs, which the parser does not know.
        boolean isTopLevel = spec.parent().parent() == null;
        if (isTopLevel && path.equals(List.of("app"))) {
            console.rawOut().println(APP_HELP);
            return ExitCode.OK;
        }
        if (isTopLevel && path.equals(List.of("node"))) {
            console.rawOut().println(ExtraFlags.help());
            return ExitCode.OK;
        }
        CommandLine line = spec.parent().commandLine();
        for (String name : path) {
            CommandLine next = line.getSubcommands().get(name);
            if (next == null) {
                throw new UnmatchedArgumentException(line, List.of(name));
            }
            line = next;
        }
        line.usage(console.rawOut());
        return ExitCode.OK;
    }
}
