package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code e3fx} without a subcommand: prints the usage. */
@Command(
        name = "e3fx",
        description = "Desktop app and local clusters for etcd.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = VersionCommand.class,
        footer = {
            "",
            "Examples:",
            "  e3fx up",
            "  e3fx up demo --members 5 --detach",
            "  e3fx ps demo",
            "  e3fx etcdctl put greeting Hello",
            "  e3fx etcdctl --endpoints http://127.0.0.1:22379 member list",
            "  e3fx run -- go test ./...",
            "",
            "'e3fx help COMMAND' explains a command. In the app, Help > Manual opens the manual."
        })
final class E3fxCommand implements Callable<Integer> {

    private final Console console;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    E3fxCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(console.rawOut());
        return ExitCode.OK;
    }
}
