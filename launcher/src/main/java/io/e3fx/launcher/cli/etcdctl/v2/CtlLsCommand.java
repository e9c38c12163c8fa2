package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.Reply;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Node;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.Output;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl ls [KEY]}: prints the keys in a directory, one per line. */
@Command(
        name = "ls",
        description = "List the keys in a directory, one per line.",
        footer = {
            "",
            "Hidden keys (names beginning with _) are not listed.",
            "",
            "Examples:",
            "  e3fx ctl ls",
            "  e3fx ctl ls -r -p --sort /config"
        })
final class CtlLsCommand extends CtlSubcommand {

    @Option(names = "--sort", description = "Sort by key.")
    private boolean sort;

    @Option(
            names = {"-r", "--recursive"},
            description = "List keys recursively.")
    private boolean recursive;

    @Option(names = "-p", description = "Append a slash to directories.")
    private boolean slash;

    @Option(
            names = {"-q", "--quorum"},
            description = "Use a quorum (linearizable) read.")
    private boolean quorum;

    @Parameters(paramLabel = "[KEY]", hideParamSyntax = true, description = "The directory (default: /).")
    private List<String> arguments = new ArrayList<>();

    CtlLsCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runExistingKeyCommand(arguments, session -> {
            List<ReadOption> options = new ArrayList<>();
            if (sort) {
                options.add(ReadOption.SORTED);
            }
            if (recursive) {
                options.add(ReadOption.RECURSIVE);
            }
            if (quorum) {
                options.add(ReadOption.QUORUM);
            }
            String key = arguments.isEmpty() ? "/" : arguments.getFirst();
            Reply<V2Node> reply = session.send(client -> client.get(key, options.toArray(ReadOption[]::new)));
            ctl.output().printListing(reply, slash ? Output.Slash.AFTER_DIRECTORIES : Output.Slash.NONE);
            return CtlExitCode.OK;
        });
    }
}
