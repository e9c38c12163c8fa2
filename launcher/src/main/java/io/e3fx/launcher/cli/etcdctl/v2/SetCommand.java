package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.kv.Guard;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl set KEY VALUE}: creates or replaces a key and prints its value. */
@Command(
        name = "set",
        description = "Create or replace a key; if VALUE is omitted, it is read from standard input.",
        footer = {
            "",
            "Examples:",
            "  e3fx ctl set /greeting Hello",
            "  e3fx ctl set /config < config.yaml",
            "  e3fx ctl set --ttl 30 /locks/job me",
            "  e3fx ctl set --swap-with-value Hello /greeting Bye",
            "  e3fx ctl set -- /minus -1"
        })
final class SetCommand extends CtlSubcommand {

    @Mixin
    private TtlOption time = new TtlOption();

    @Option(names = "--swap-with-value", paramLabel = "VALUE", description = "Set the key only if it has this value.")
    private @Nullable String prevValue;

    @Option(
            names = "--swap-with-index",
            paramLabel = "INDEX",
            converter = GoTypes.Int.class,
            description = "Set the key only if it has this modifiedIndex.")
    private long prevIndex;

    @Parameters(paramLabel = "KEY [VALUE]", hideParamSyntax = true, description = "The key and its new value.")
    private List<String> arguments = new ArrayList<>();

    SetCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runKeyCommand(session -> {
            String key = Arguments.key(arguments);
            String value = Arguments.value(arguments, ctl.console().in());
            Optional<Guard.Matches> condition = ConditionOptions.condition(prevValue, prevIndex);
            ctl.output()
                    .printChange(session.send(client -> condition.isPresent()
                            ? client.compareAndSwap(key, value, condition.get(), time.ttl())
                            : client.set(key, value, time.ttl())));
            return CtlExitCode.OK;
        });
    }
}
