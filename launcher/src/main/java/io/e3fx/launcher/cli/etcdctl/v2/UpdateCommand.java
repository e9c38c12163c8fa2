package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl update KEY VALUE}: changes a key that exists. */
@Command(
        name = "update",
        description = {
            "Update the value of a key; fails if the key does not exist.",
            "If VALUE is omitted, it is read from standard input. If --ttl is omitted, any"
                    + " existing TTL is cleared."
        },
        footer = {"", "Examples:", "  e3fx ctl update /greeting 'Good morning'"})
final class UpdateCommand extends CtlSubcommand {

    @Mixin
    private TtlOption time = new TtlOption();

    @Parameters(paramLabel = "KEY [VALUE]", hideParamSyntax = true, description = "The key and its new value.")
    private List<String> arguments = new ArrayList<>();

    UpdateCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runExistingKeyCommand(arguments, session -> {
            String key = Arguments.key(arguments);
            String value = Arguments.value(arguments, ctl.console().in());
            ctl.output().printChange(session.send(client -> client.update(key, value, time.ttl())));
            return CtlExitCode.OK;
        });
    }
}
