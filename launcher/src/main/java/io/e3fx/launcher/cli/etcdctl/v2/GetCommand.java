package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Node;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl get KEY}: prints the value of a key. */
@Command(
        name = "get",
        description = "Print the value of a key.",
        footer = {"", "Examples:", "  e3fx ctl get /greeting", "  e3fx ctl -o extended get --quorum /greeting"})
final class GetCommand extends CtlSubcommand {

    @Option(names = "--sort", description = "Sort the result; has no effect on a single key.")
    private boolean sort;

    @Option(
            names = {"-q", "--quorum"},
            description = "Use a quorum (linearizable) read.")
    private boolean quorum;

    @Parameters(paramLabel = "KEY", hideParamSyntax = true, description = "The key.")
    private List<String> arguments = new ArrayList<>();

    GetCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runExistingKeyCommand(arguments, session -> {
            String key = Arguments.key(arguments);
            List<ReadOption> options = new ArrayList<>();
            if (sort) {
                options.add(ReadOption.SORTED);
            }
            if (quorum) {
                options.add(ReadOption.QUORUM);
            }
            Reply<V2Node> reply;
            try {
                reply = session.send(client -> client.get(key, options.toArray(ReadOption[]::new)));
            } catch (EtcdException failure) {
                return ctl.getFromV3(failure, key, session).orElseThrow(() -> failure);
            }
            if (reply.value().isDirectory()) {
                Optional<Integer> v3Status = ctl.getFromV3(reply.endpoint(), key, session);
                if (v3Status.isPresent()) {
                    return v3Status.get();
                }
                ctl.console().err().println(Output.key(reply.value()) + ": is a directory");
                return CtlExitCode.FAILED;
            }
            ctl.noteV3Namesake(reply.endpoint(), key, session);
            ctl.output().printNode(reply);
            return CtlExitCode.OK;
        });
    }
}
