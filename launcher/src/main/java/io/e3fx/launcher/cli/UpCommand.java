package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterSpec;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.SavedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code e3fx up}: starts a local cluster, says how to use it, and stays until it is interrupted or told to go down. */
@Command(
        name = "up",
        description = {
            "Start a local cluster and stay until Ctrl+C, which stops its members.",
            "The data stays for the next time. Members that run already, left by --detach or",
            "by the app, are joined: they go on after Ctrl+C, until 'down'.",
            "A member that cannot start keeps no other from it: it is said why, and what helps."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:the members have served, and are stopped or left running as wanted",
            "1:it could not be started, or runs already; with --detach also: no majority runs",
            "2:wrong arguments",
            "130:interrupted by Ctrl+C while the members started",
            "143:ended by SIGTERM while the members started"
        },
        footer = {
            "",
            "The data is in the platform's folder for data or in $E3FX_HOME.",
            "When this process is killed, the members end by themselves, unless detached.",
            "",
            "Examples:",
            "  e3fx up",
            "  e3fx up demo --members 5 --base-port 4001",
            "  e3fx up --detach --memory 8g",
            "  e3fx up --fresh --yes",
            "  e3fx up copy --from monday.e3fx"
        })
final class UpCommand implements Callable<Integer> {

    /** Enough for a member with a long log, while the others serve; usually it takes a few seconds. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration STORAGE_INTERVAL = Duration.ofSeconds(5);

    private final CommandContext place;

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Option(
            names = {"-m", "--members"},
            paramLabel = "N",
            description = "How many members a new cluster has: 1, 3, 5 or 7 (default: 3).")
    private Optional<Integer> members = Optional.empty();

    @Option(
            names = {"-p", "--base-port"},
            paramLabel = "PORT",
            description = {
                "The first client port of a new cluster: members take PORT and PORT+1, PORT+10 and",
                "PORT+11, … (default: 2379 and 2380, 22379 and 22380, …). Those that are busy or",
                "belong to another cluster are passed over."
            })
    private Optional<Integer> basePort = Optional.empty();

    @Option(
            names = "--host-whitelist",
            paramLabel = "NAMES",
            description = {
                "Host names that requests may ask for, separated by commas, as the member's flag:",
                "for all members that are started from now on."
            })
    private Optional<String> hostWhitelist = Optional.empty();

    @Mixin
    private final MemoryOption memory = new MemoryOption();

    @Option(
            names = {"-d", "--detach"},
            description = "Return when the members serve, and leave them running until 'down'.")
    private boolean detach;

    @Option(names = "--fresh", description = "Delete the data first; asks on a terminal, never of a running cluster.")
    private boolean fresh;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Found a new cluster with all that is in a file of 'save'.")
    private Optional<Path> from = Optional.empty();

    @Mixin
    private final YesOption yes = new YesOption();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    UpCommand(CommandContext place) {
        this.place = place;
    }

    /** The command that starts the cluster of this name. */
    static String line(String name) {
        return line("up", name);
    }

    /** A command about the cluster of this name. */
    static String line(String command, String name) {
        return "e3fx " + command + (name.equals(ClusterHome.DEFAULT_CLUSTER) ? "" : " " + name);
    }

    @Override
    public Integer call() throws CommandFailure, InterruptedException, IOException {
        KnownCluster known = place.cluster(cluster.name());
        ClusterSpec wished = wished();
        UpReport report = new UpReport(place);
        UpShutdown ending = new UpShutdown(report);
        try {
            if (from.isPresent()) {
                checkFile(from.get(), known); // Before anything is deleted.
            }
            if (fresh && known.exists()) {
                yes.confirmWipe(place, known);
                known.wipe(KnownCluster.Extent.DATA);
            }
            boolean isMemoryPending = isChangedWhileRunning(known);
            LocalCluster opened = LocalCluster.open(known.folder(), wished, NodeRuntime.find(), report);
            ending.closes(opened);
            if (isMemoryPending) {
                report.memoryPending(known.name());
            }
            return serve(known, opened, report, ending);
        } catch (ClusterException e) {
            if (!ending.isUnderWay()) {
                report.failed(e);
            }
            return ExitCode.FAILED;
        } finally {
            ending.over();
        }
    }

    private static void checkFile(Path file, KnownCluster known) throws ClusterException, CommandFailure, IOException {
        new SavedCluster(file).check();
        if (known.exists() && file.toRealPath().startsWith(known.folder().toRealPath())) {
            throw new CommandFailure(ExitCode.FAILED, file + " is in the folder of this very cluster: move it");
        }
    }

    private boolean isChangedWhileRunning(KnownCluster known) throws ClusterException {
        if (memory.value().isEmpty() || !known.exists()) {
            return false;
        }
        ClusterStatus before = known.look();
        return before.keeping() == ClusterStatus.Keeping.DETACHED
                && before.isRunning()
                && !before.layout().settings().memory().equals(memory.value());
    }

    private int serve(KnownCluster known, LocalCluster opened, UpReport report, UpShutdown ending)
            throws ClusterException, InterruptedException {
        report.founded(opened.layout());
        opened.start();
        opened.awaitReady(PATIENCE);
        if (detach) {
            opened.keepRunning();
            report.ready(opened, UpReport.Afterwards.DETACHED);
            reportStorage(known, report);
            return opened.quorum().isThere() ? ExitCode.OK : ExitCode.FAILED;
        }
        report.ready(opened, opened.isKeptRunning() ? UpReport.Afterwards.AS_FOUND : UpReport.Afterwards.STOPPED);
        ending.serving();
        do {
            reportStorage(known, report);
        } while (!opened.awaitDown(STORAGE_INTERVAL));
        return ExitCode.OK;
    }

    private static void reportStorage(KnownCluster known, UpReport report) throws InterruptedException {
        try {
            report.storage(known.storage(known.look()));
        } catch (ClusterException _) {
            // A corrupt cluster.json must not stop running members.
        }
    }

    private ClusterSpec wished() {
        try {
            return new ClusterSpec(
                    wish(members), wish(basePort), hostWhitelist, memory.value(), from.map(SavedCluster::new));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private static OptionalInt wish(Optional<Integer> number) {
        return number.map(OptionalInt::of).orElseGet(OptionalInt::empty);
    }
}
