package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command such as {@code ctl user}, which only has subcommands and otherwise prints its help. */
@Command(synopsisSubcommandLabel = "COMMAND")
abstract class CommandGroup extends CtlSubcommand {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    CommandGroup(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public final Integer call() {
        spec.commandLine().usage(ctl.console().rawOut());
        return CtlExitCode.OK;
    }

    /** Runs a subcommand that accepts no arguments. */
    final int withoutArguments(@Nullable List<String> arguments, CtlCommand.Work work) throws InterruptedException {
        return Arguments.list(arguments).isEmpty()
                ? ctl.runClusterCommand(work)
                : ctl.usageError("No arguments accepted");
    }
}
