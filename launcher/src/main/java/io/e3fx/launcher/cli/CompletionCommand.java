package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.completion.Completion;
import io.e3fx.launcher.cluster.ClusterHome;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code e3fx completion}: prints a shell completion script. */
@Command(
        name = "completion",
        description = {
            "Print a shell completion script for e3fx.",
            "It completes commands, options, cluster names and member names."
        },
        footer = {
            "",
            "Examples:",
            "  source <(e3fx completion bash)        in ~/.bashrc",
            "  source <(e3fx completion zsh)         in ~/.zshrc, after compinit",
            "  e3fx completion fish >~/.config/fish/completions/e3fx.fish"
        })
final class CompletionCommand extends Subcommand {

    private static final Map<String, String> PROGRAMS = Map.of(
            "app", "Open the desktop app",
            "node", "Run one member in the foreground, with etcd's flags");

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    private Completion.Shell shell = Completion.Shell.BASH;

    CompletionCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() {

        // Compute the default home directory, ignoring E3FX_HOME. The completion script checks E3FX_HOME itself when it
        // runs.
        Map<String, String> others = new HashMap<>(context.environment());
        others.remove("E3FX_HOME");
        Path home = ClusterHome.ofUser(others).root();
        context.console().rawOut().print(new Completion(spec.parent().commandLine(), PROGRAMS, home).text(shell));
        return ExitCode.OK;
    }
}
