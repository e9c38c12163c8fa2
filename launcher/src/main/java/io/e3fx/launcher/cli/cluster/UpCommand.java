package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.launcher.cli.command.BackupFile;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Interruption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cluster.AppCluster;
import io.e3fx.launcher.cluster.ClusterMove;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.FreshStart;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Seeding;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterFlag;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code e3fx up}: starts a local cluster, prints usage examples, and runs until Ctrl+C or {@code e3fx down}. */
@Command(
        name = "up",
        description = {
            "Start a local cluster in the foreground; Ctrl+C stops its members.",
            "The data is kept between runs. If members are already running (from --detach or the"
                    + " app), this command attaches to them; they keep running after Ctrl+C, until 'down'.",
            "If a member fails to start, the others still start. The cause and a suggested fix" + " are printed."
        },
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:the members became ready, and were stopped or left running as requested",
            "1:the cluster failed to start or another command runs it; with --detach, also if there is no quorum",
            "2:invalid arguments",
            "130:interrupted by Ctrl+C during startup",
            "143:terminated by SIGTERM during startup"
        },
        footer = {
            "",
            "Data is stored in the platform's data directory, or in $E3FX_HOME.",
            "If this process is killed, the members exit too, unless they are detached.",
            "",
            "Examples:",
            "  e3fx up",
            "  e3fx up demo --members 5 --base-port 4001",
            "  e3fx up --detach --memory 8g",
            "  e3fx up secure --tls --auth",
            "  e3fx up --listen 172.17.0.1 --auth",
            "  e3fx up --fresh --yes",
            "  e3fx up copy --from monday.e3fx"
        })
public final class UpCommand extends Subcommand {

    /** How long to wait for the remaining members once the first is ready. They may be replaying a long log. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration ATTACHED_INTERVAL = Duration.ofSeconds(1);
    private static final Duration STORAGE_INTERVAL = Duration.ofSeconds(5);

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Option(
            names = {"-m", "--members"},
            paramLabel = "N",
            description = "Number of members in a new cluster: 1, 3, 5 or 7 (default: 3).")
    private Optional<Integer> members = Optional.empty();

    @Option(
            names = {"-p", "--base-port"},
            paramLabel = "PORT",
            description = {
                "First client port of a new cluster.",
                "Members use PORT and PORT+1, PORT+10 and PORT+11, … (default: 2379 and 2380, 22379"
                        + " and 22380, …).",
                "Ports that are in use or belong to another cluster are skipped."
            })
    private Optional<Integer> basePort = Optional.empty();

    @Option(
            names = "--move-to",
            paramLabel = "PORT",
            description =
                    "Move a stopped cluster to the ports from PORT, and keep its data; 2379 selects the default ports.")
    private Optional<Integer> moveTo = Optional.empty();

    @Option(
            names = "--host-whitelist",
            paramLabel = "NAMES",
            description = {
                "Comma-separated host names that members accept in requests.",
                "Passed as --host-whitelist to every member started from now on."
            })
    private Optional<String> hostWhitelist = Optional.empty();

    @Mixin
    private final ClusterOptions options = new ClusterOptions();

    @Option(
            names = "--unset-member-flag",
            paramLabel = "NAME",
            description = "Remove a stored member flag, such as max-txn-ops. Repeatable.")
    private List<String> unsetFlags = new ArrayList<>();

    @Option(
            names = {"-d", "--detach"},
            description = "Exit when the members are ready, and leave them running until 'down'.")
    private boolean detach;

    @Option(
            names = "--fresh",
            description = "Replace the data; prompts for confirmation, and fails if the cluster is running.")
    private boolean fresh;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Bootstrap a new cluster from an etcd snapshot, an etcd data directory or a file written by 'save'.")
    private Optional<Path> from = Optional.empty();

    @Mixin
    private final YesOption yes = new YesOption();

    public UpCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws CommandFailure, InterruptedException, IOException {
        KnownCluster known = context.cluster(cluster.name());
        UpReport report = new UpReport(context);
        UpShutdown shutdown = new UpShutdown(report);
        try {
            ClusterSpec requestedSpec = requestedSpec(known);
            if (options.hasMemberFlags() || !unsetFlags.isEmpty()) {
                List<String> stored =
                        known.exists() ? known.readStatus().layout().settings().memberFlags() : List.of();
                requestedSpec = options.withMemberFlags(requestedSpec, context, stored, unsetFlags);
            }
            boolean selectsMemory = from.isPresent()
                    && options.memory().isEmpty()
                    && known.memory().isEmpty();
            Optional<ClusterSettings> running;
            LocalCluster opened;
            try (BackupFile backup = new BackupFile(context)) {
                requestedSpec = backup.complete(requestedSpec);
                if (from.isPresent()) {
                    FreshStart.requireOutside(known, from.get());
                }
                requestedSpec = requestedSpec.withSeed(options.readSeed(context::warn));
                if (moveTo.isPresent() && ClusterMove.run(known, moveTo.get())) {
                    context.warn("the cluster has moved: run '" + ClusterName.commandLine("env", known.name())
                            + "' again in open shells, or their programs reach whatever takes the old ports");
                }
                Optional<FreshStart> replacement = Optional.empty();
                if (fresh && known.exists()) {
                    replacement = Optional.of(FreshStart.check(known, requestedSpec));
                    yes.confirmWipe(context, known);
                }
                running = fresh ? Optional.empty() : runningSettings(known, requestedSpec);
                // Opening unpacks and copies a backup, which Ctrl+C must not leave behind.
                try (Interruption _ = from.isPresent() ? new Interruption() : null) {
                    opened = replacement.isPresent()
                            ? replacement.get().open(tenure(), NodeRuntime.find(), report)
                            : LocalCluster.open(known.folder(), requestedSpec, tenure(), NodeRuntime.find(), report);
                } catch (ClusterInUseException e) {
                    if (replacement.isPresent() || !new AppCluster(known).isOwned()) {
                        throw e;
                    }
                    return attach(known, requestedSpec, report, shutdown);
                }
            }
            shutdown.closeOnExit(opened);
            if (from.isPresent() && !known.hasBackupHistory()) {
                context.warn("this cluster continues above the revisions of its old data, so it discards the backup's"
                        + " history: to keep the history, use a new name, or first run '"
                        + ClusterName.commandLine("reset", known.name()) + " --forget'");
            }
            running.ifPresent(before ->
                    report.settingsPending(known.name(), before, opened.layout().settings()));
            report.starting(opened.layout());
            if (selectsMemory) {
                opened.layout().settings().memory().ifPresent(report::memorySelected);
            }
            return serve(known, opened, requestedSpec, report, shutdown);
        } catch (ClusterException e) {
            if (!shutdown.isInProgress()) {
                report.failed(e);
            }
            return ExitCode.FAILED;
        } finally {
            shutdown.finished();
        }
    }

    private LocalCluster.Tenure tenure() {
        return detach ? LocalCluster.Tenure.START : LocalCluster.Tenure.LASTING;
    }

    /**
     * Returns the settings with which a detached cluster is currently running. The caller uses them to report which
     * requested changes are not yet in effect. Returns empty if the cluster is not running detached, or if
     * {@code wanted} sets neither memory nor member flags.
     */
    private static Optional<ClusterSettings> runningSettings(KnownCluster known, ClusterSpec wanted)
            throws ClusterException {
        if ((wanted.memory().isEmpty() && wanted.memberFlags().isEmpty()) || !known.exists()) {
            return Optional.empty();
        }
        return Optional.of(known.readStatus())
                .filter(before -> before.ownership() == ClusterStatus.Ownership.DETACHED && before.isRunning())
                .map(before -> before.layout().settings());
    }

    private int serve(
            KnownCluster known, LocalCluster opened, ClusterSpec requested, UpReport report, UpShutdown shutdown)
            throws ClusterException, InterruptedException, IOException {
        // With --auth, repeat the auth setup of an existing cluster, because the user may have disabled auth or changed
        // the root password.
        boolean restoresAuth =
                options.auth() && !new ClusterSecrets(opened.layout().access()).isAuthPending();
        Optional<Seeding.Skip> skipped = skippedSeed(known, requested);
        opened.start();
        opened.awaitReady(READY_TIMEOUT);
        if (restoresAuth) {
            opened.enableAuth();
        }
        if (detach) {
            opened.keepRunning();
            report.ready(opened, UpReport.OnExit.DETACHED);
            reportSetup(known, skipped);
            reportStorage(known, report);
            return opened.quorum().hasMajority() ? ExitCode.OK : ExitCode.FAILED;
        }
        report.ready(opened, opened.isDetached() ? UpReport.OnExit.ALREADY_DETACHED : UpReport.OnExit.STOPPED);
        shutdown.serving();
        reportSetup(known, skipped);
        do {
            reportStorage(known, report);
        } while (!opened.awaitDown(STORAGE_INTERVAL));
        return ExitCode.OK;
    }

    /** Like {@link #serve}, for a cluster that the app owns. */
    private int attach(KnownCluster known, ClusterSpec requested, UpReport report, UpShutdown shutdown)
            throws ClusterException, InterruptedException, IOException {
        AppCluster app = new AppCluster(known);
        Optional<Seeding.Skip> skipped;
        try (var _ = requested.seed().orElse(null)) {
            app.requireSettings(requested);
            app.start(NodeRuntime.find(), READY_TIMEOUT);
            skipped = skippedSeed(known, requested);
        }
        if (options.auth()) {
            app.restoreAuth();
        }
        ClusterStatus status = known.readStatus();
        report.attached(status, app.endsWithApp() ? UpReport.OnExit.LEFT_TO_APP : UpReport.OnExit.DETACHED);
        reportSetup(known, skipped);
        reportStorage(known, report);
        if (detach) {
            return status.quorum().hasMajority() ? ExitCode.OK : ExitCode.FAILED;
        }
        shutdown.leaveOnExit();
        shutdown.serving();
        context.print(List.of("Ctrl+C exits only this command."));
        while (known.exists() && known.readStatus().isRunning()) {
            Thread.sleep(ATTACHED_INTERVAL);
        }
        report.stopped();
        return ExitCode.OK;
    }

    private static Optional<Seeding.Skip> skippedSeed(KnownCluster known, ClusterSpec requested) throws IOException {
        return requested.seed().isPresent()
                ? Seeding.skip(known.folder(), requested.seed().get())
                : Optional.empty();
    }

    /** Reports where the cluster differs from what its seed and stored password suggest. */
    private void reportSetup(KnownCluster known, Optional<Seeding.Skip> skipped)
            throws ClusterException, InterruptedException {
        String remedy = ", so --seed was not imported and the data is kept: add the keys with '"
                + ClusterName.commandLine("import FILE", known.name())
                + "', or recreate the cluster with --fresh, which deletes its data";
        skipped.ifPresent(reason -> {
            switch (reason) {
                case SAME_SEED ->
                    context.print(
                            List.of(
                                    "This cluster was already seeded with these keys. They were not imported again, and the data is kept."));
                case OTHER_SEED -> context.warn("this cluster was seeded with different keys" + remedy);
                case NO_RECORD -> context.warn("this cluster already exists and has no record of a seed" + remedy);
            }
        });
        ClusterLayout layout = known.readStatus().layout();
        if (from.isPresent() && StoredPassword.isMissing(layout)) {
            context.warn(StoredPassword.advice(layout.access(), ApiVersion.V3).message());
        }
        if (!options.auth()) {
            StoredPassword.check(known.readStatus(), ApiVersion.V3, ApiVersion.V2)
                    .ifPresent(context::warn);
        }
    }

    private static void reportStorage(KnownCluster known, UpReport report) throws InterruptedException {
        try {
            report.storage(known.storage(known.readStatus()));
        } catch (ClusterException _) {
            // Skip this report if cluster.json is unreadable. An exception would end the 'up' command, and so stop the
            // members.
        }
    }

    /** Returns the requested settings, and checks them before anything is stored or deleted. */
    private ClusterSpec requestedSpec(KnownCluster known) throws ClusterException {
        boolean createsCluster = basePort.isPresent() || fresh || from.isPresent();
        if (moveTo.isPresent() && createsCluster) {
            throw invalid("--move-to excludes --base-port, --fresh and --from");
        }
        ClusterSettings stored = ClusterSettings.NONE;
        if (options.mayExpose() && known.exists()) {
            ClusterLayout layout = known.readStatus().layout();
            boolean mayAdmitGuests = !fresh && new ClusterSecrets(layout.access()).isAuthManual();
            stored = mayAdmitGuests ? layout.settings().withAuth(false) : layout.settings();
        }
        try {
            ClusterSpec requested = options.applyTo(
                    new ClusterSpec(toOptionalInt(members), toOptionalInt(basePort), from.map(SavedCluster::new))
                            .with(ClusterFlag.HOST_WHITELIST, hostWhitelist),
                    stored);
            Optional<ListenAddress> address =
                    requested.listen().or(() -> fresh ? known.listenAddress() : Optional.empty());
            if (address.isPresent()) {
                address.get().requirePresent();
            }
            return requested;
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static OptionalInt toOptionalInt(Optional<Integer> number) {
        return number.map(OptionalInt::of).orElseGet(OptionalInt::empty);
    }
}
