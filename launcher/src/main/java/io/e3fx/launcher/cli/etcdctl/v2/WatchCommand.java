package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.Reply;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.v2.V2Response;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.Output;
import io.e3fx.launcher.cli.etcdctl.v2.session.UntilInterrupted;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl watch KEY}: prints the next change, or all changes until Ctrl+C. */
@Command(
        name = "watch",
        description = "Wait for a key to change and print its new value.",
        footer = {
            "",
            "Changes to directories themselves are skipped. Ctrl+C exits with status 0.",
            "",
            "Examples:",
            "  e3fx ctl watch /greeting",
            "  e3fx ctl watch -f -r /",
            "  e3fx ctl watch --after-index 41 /greeting"
        })
final class WatchCommand extends CtlSubcommand {

    @Option(
            names = {"-f", "--forever"},
            description = "Keep watching until Ctrl+C.")
    private boolean forever;

    @Mixin
    private WatchOptions options = new WatchOptions();

    @Parameters(paramLabel = "KEY", hideParamSyntax = true, description = "The key or directory.")
    private List<String> arguments = new ArrayList<>();

    WatchCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runKeyCommand(session -> {
            String key = Arguments.key(arguments);
            Watch next = options.watch(key);
            try (UntilInterrupted _ = new UntilInterrupted(ctl.console())) {
                boolean isDone = false;
                while (!isDone) {
                    Reply<V2Response> reply = session.client().await(next);
                    next = next.from(reply.value().node().modRevision() + 1);
                    if (!reply.value().node().isDirectory()) {
                        print(reply);
                        isDone = !forever || ctl.console().isOutputClosed();
                    }
                }
                return CtlExitCode.OK;
            } catch (InterruptedException _) {
                return CtlExitCode.OK;
            }
        });
    }

    private void print(Reply<V2Response> reply) {
        if (options.isRecursive()) {
            V2Response event = reply.value();
            ctl.console().rawOut().println("[" + event.action().wireName() + "] " + Output.key(event.node()));
        }
        ctl.output().printChange(reply);
    }
}
