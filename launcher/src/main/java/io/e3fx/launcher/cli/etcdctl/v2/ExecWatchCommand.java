package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.tree.Watch;
import io.e3fx.client.v2.V2Node;
import io.e3fx.client.v2.V2Response;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlException;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.Output;
import io.e3fx.launcher.cli.etcdctl.v2.session.UntilInterrupted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl exec-watch KEY -- PROGRAM ARGUMENTS}: runs a program at each change. */
@Command(
        name = ExecWatchCommand.NAME,
        description = "Run a program whenever a key changes, until Ctrl+C.",
        footer = {
            "",
            "The program receives the event in ETCD_WATCH_ACTION, ETCD_WATCH_KEY,"
                    + " ETCD_WATCH_VALUE and ETCD_WATCH_MODIFIED_INDEX.",
            "The next event does not wait for the program to exit.",
            "",
            "Examples:",
            "  e3fx ctl exec-watch /config -- systemctl reload nginx",
            "  e3fx ctl exec-watch -r /jobs -- sh -c 'echo $ETCD_WATCH_ACTION $ETCD_WATCH_KEY'"
        })
final class ExecWatchCommand extends CtlSubcommand {

    static final String NAME = "exec-watch";

    /**
     * The maximum number of programs that run at once. At this limit, the command stops reading events until a program
     * exits. It can then catch up on at most 1,000 events, because the member retains no more.
     */
    static final int MAX_RUNNING = 64;

    private final Semaphore permits = new Semaphore(MAX_RUNNING);

    @Mixin
    private WatchOptions options = new WatchOptions();

    @Parameters(
            paramLabel = "KEY -- PROGRAM [ARGUMENT...]",
            hideParamSyntax = true,
            description = "The key or directory to watch, and the program to run.")
    private List<String> arguments = new ArrayList<>();

    ExecWatchCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runKeyCommand(session -> {
            if (arguments.size() < 2) {
                throw CtlException.badArguments("key and command to exec required");
            }
            Watch next = options.watch(arguments.getFirst());
            List<String> program = arguments.subList(1, arguments.size());
            try (UntilInterrupted _ = new UntilInterrupted(ctl.console())) {
                while (true) {
                    V2Response event = session.client().await(next).value();
                    next = next.from(event.node().modRevision() + 1);
                    if (event.node().isDirectory()) {
                        ctl.console().err().println("Ignored dir " + Output.key(event.node()) + " change");
                    } else {
                        run(program, event);
                    }
                }
            } catch (InterruptedException _) {
                return CtlExitCode.OK;
            }
        });
    }

    private void run(List<String> program, V2Response event) throws CtlException, InterruptedException {
        V2Node node = event.node();
        ProcessBuilder builder = new ProcessBuilder(program);
        permits.acquire();
        try {
            builder.environment()
                    .putAll(Map.of(
                            "ETCD_WATCH_ACTION", event.action().wireName(),
                            "ETCD_WATCH_MODIFIED_INDEX", Long.toString(node.modRevision()),
                            "ETCD_WATCH_KEY", Output.key(node),
                            "ETCD_WATCH_VALUE", Output.value(node)));
            Process process = ctl.console().start(builder);
            var _ = process.onExit().thenRun(permits::release);
        } catch (IOException e) {
            throw CtlException.badArguments("cannot run '" + program.getFirst() + "': " + e.getMessage());
        } catch (IllegalArgumentException e) {
            // The value contains a NUL byte, which an environment variable cannot hold.
            permits.release();
            ctl.console().err().println("Ignored " + Output.key(node) + ": " + e.getMessage());
        }
    }
}
