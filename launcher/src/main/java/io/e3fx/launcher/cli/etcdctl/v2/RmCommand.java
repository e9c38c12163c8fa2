package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v2.V2Response;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl rm KEY}: removes a key or a directory. */
@Command(
        name = "rm",
        description = "Remove a key, or a directory if --dir or --recursive is given.",
        footer = {
            "",
            "Examples:",
            "  e3fx ctl rm /greeting",
            "  e3fx ctl rm -r /config",
            "  e3fx ctl rm --with-value me /locks/job"
        })
final class RmCommand extends CtlSubcommand {

    @Option(names = "--dir", description = "Also remove an empty directory.")
    private boolean dir;

    @Option(
            names = {"-r", "--recursive"},
            description = "Also remove a directory and everything in it.")
    private boolean recursive;

    @Option(names = "--with-value", paramLabel = "VALUE", description = "Remove the key only if it has this value.")
    private @Nullable String prevValue;

    @Option(
            names = "--with-index",
            paramLabel = "INDEX",
            converter = GoTypes.Int.class,
            description = "Remove the key only if it has this modifiedIndex.")
    private long prevIndex;

    @Parameters(paramLabel = "KEY", hideParamSyntax = true, description = "The key or directory.")
    private List<String> arguments = new ArrayList<>();

    RmCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runExistingKeyCommand(arguments, session -> {
            String key = Arguments.key(arguments);
            Optional<Guard.Matches> condition = ConditionOptions.condition(prevValue, prevIndex);
            ctl.output().printKeyChange(session.send(client -> remove(client, key, condition)));
            return CtlExitCode.OK;
        });
    }

    /** Removes the key. A conditional delete ignores {@code --recursive} and {@code --dir}, and rejects a directory. */
    private Reply<V2Response> remove(V2Client client, String key, Optional<Guard.Matches> condition)
            throws EtcdException, InterruptedException {
        if (condition.isPresent()) {
            return client.compareAndDelete(key, condition.get());
        }
        if (recursive) {
            return client.deleteRecursively(key);
        }
        return dir ? client.deleteDirectory(key) : client.delete(key);
    }
}
