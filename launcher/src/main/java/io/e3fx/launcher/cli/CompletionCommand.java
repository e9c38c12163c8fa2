package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.completion.Completion;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.os.OperatingSystem;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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
final class CompletionCommand implements Callable<Integer> {

    private static final Map<String, String> PROGRAMS = Map.of(
            "app", "Open the desktop app",
            "node", "Run one member in the foreground, with etcd's flags");

    private final CommandContext context;

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    private Completion.Shell shell = Completion.Shell.BASH;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    CompletionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Path userHome = Path.of(System.getProperty("user.home"));
        // Compute the default home directory, ignoring E3FX_HOME. The completion script checks E3FX_HOME itself when it
        // runs.
        Map<String, String> others = new HashMap<>(context.environment());
        others.remove("E3FX_HOME");
        Path home = ClusterHome.of(others, OperatingSystem.current(), userHome).root();
        context.console().rawOut().print(new Completion(spec.parent().commandLine(), PROGRAMS, home).text(shell));
        return ExitCode.OK;
    }
}
