package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl mk KEY VALUE}: creates a key that does not exist yet. */
@Command(
        name = "mk",
        description = {
            "Create a key; fails if a key or directory with that name exists.",
            "If VALUE is omitted, it is read from standard input."
        },
        footer = {"", "Examples:", "  e3fx ctl mk /locks/job me", "  e3fx ctl mk --in-order /queue task"})
final class MkCommand extends CtlSubcommand {

    @Option(
            names = "--in-order",
            description = "Create an in-order key in the directory KEY, named after the next index.")
    private boolean inOrder;

    @Mixin
    private TtlOption time = new TtlOption();

    @Parameters(paramLabel = "KEY [VALUE]", hideParamSyntax = true, description = "The key and its value.")
    private List<String> arguments = new ArrayList<>();

    MkCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runKeyCommand(session -> {
            String key = Arguments.key(arguments);
            String value = Arguments.value(arguments, ctl.console().in());
            ctl.output()
                    .printChange(session.send(client -> inOrder
                            ? client.createInOrder(key, value, time.ttl())
                            : client.create(key, value, time.ttl())));
            return CtlExitCode.OK;
        });
    }
}
