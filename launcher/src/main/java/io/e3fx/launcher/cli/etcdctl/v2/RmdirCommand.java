package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl rmdir KEY}: removes an empty directory, or a key. */
@Command(
        name = "rmdir",
        description = "Remove an empty directory, or a key.",
        footer = {"", "Examples:", "  e3fx ctl rmdir /sessions"})
final class RmdirCommand extends CtlSubcommand {

    @Parameters(paramLabel = "KEY", hideParamSyntax = true, description = "The directory.")
    private List<String> arguments = new ArrayList<>();

    RmdirCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runKeyCommand(session -> {
            String key = Arguments.key(arguments);
            ctl.output().printKeyChange(session.send(client -> client.deleteDirectory(key)));
            return CtlExitCode.OK;
        });
    }
}
