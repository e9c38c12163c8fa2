package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.eject.Programs;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cli.terminal.Table;
import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.ClusterAddresses;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RootLogin;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.Quorum;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The output of {@code e3fx up}: the startup progress, usage examples, and then one line per event. The progress is
 * redrawn in place on a terminal, and printed as plain lines otherwise. Thread-safe.
 */
public final class UpReport implements ClusterListener {

    // How long to wait before reporting a member's exit. The cause may be a Ctrl+C that is about to stop this process
    // too, in which case the exit is expected.
    private static final int INTERRUPT_GRACE_MILLIS = 500;
    private static final String ETCDCTL_DEFAULT_ENDPOINT = "http://127.0.0.1:2379";
    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("HH:mm:ss");

    /** What happens to the members when the command exits. */
    enum OnExit {
        STOPPED,
        /** The members were already detached, and keep running. */
        ALREADY_DETACHED,
        /** The command exits immediately, and the members keep running. */
        DETACHED,
        /** The app owns the members, and stops them when it quits. */
        LEFT_TO_APP
    }

    private final Console console;
    private final Shell shell;
    private final Programs programs;
    private final AnsiColours colours;
    private final boolean redrawsInPlace;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private volatile boolean failed;

    // Guarded by this.
    private final Checklist checklist = new Checklist();
    private final PortWarning portWarning = new PortWarning();
    private final RedrawnLines redrawn;
    private final List<ClusterEvent> earlyEvents = new ArrayList<>();
    private List<String> storageProblems = List.of();
    private String leader = "";
    private boolean isHeaderPrinted;
    private boolean isServing;
    private Supplier<Quorum> quorum = () -> new Quorum(0, 0);

    UpReport(CommandContext context) {
        this.console = context.console();
        this.shell = Shell.detect(context.environment());
        // Scripts may parse the output in a pipe, so it does not depend on the installation.
        this.programs = console.isTerminal() ? Programs.current() : Programs.UNKNOWN;
        this.colours = context.colours();
        this.redrawsInPlace = AnsiColours.canMoveCursor(console, context.environment());
        this.redrawn = new RedrawnLines(console.rawOut());
    }

    /** Prints the cluster's size and directory, followed by any events received so far. */
    synchronized void starting(ClusterLayout layout) {
        int members = layout.members().size();
        console.out()
                .println("Starting " + members + (members == 1 ? " member in " : " members in ") + layout.folder());
        if (!layout.settings().memberFlags().isEmpty()) {
            console.out()
                    .println("Stored member flags: "
                            + String.join(" ", layout.settings().memberFlags()));
        }
        checklist.begin(layout);
        isHeaderPrinted = true;
        redraw();
        earlyEvents.forEach(this::report);
    }

    /** Reports the heap size that was selected to fit a snapshot's data. */
    synchronized void memorySelected(MemberMemory size) {
        console.out()
                .println("Each member may use " + size
                        + " of memory so that the snapshot fits. Use --memory to change this.");
    }

    @Override
    public void onEvent(ClusterEvent event) {
        if (event instanceof ClusterEvent.Died death) {
            if (awaitStopping()) {
                return;
            }
            report(death);
        } else if (!(event instanceof ClusterEvent.Stopped) || stopping.getCount() > 0) {
            report(event);
        }
    }

    private synchronized void report(ClusterEvent event) {
        if (!isHeaderPrinted) {
            earlyEvents.add(event);
            return;
        }
        if (event instanceof ClusterEvent.LeaderKnown(String name)) {
            if (name.equals(leader)) {
                return;
            }
            leader = name;
        }
        checklist.onEvent(event);
        if (!isServing) {
            portWarning.onEvent(event);
        }
        if (isServing && isIntermediate(event)) {
            return;
        }
        if (isServing) {
            printWithTime(EventText.of(event));
            if (isMemberLoss(event) && !quorum.get().hasMajority()) {
                printWithTime(quorum.get().message());
            }
        } else if (redrawsInPlace) {
            redraw();
        } else {
            console.out().println("  " + EventText.of(event));
        }
    }

    private void printWithTime(String line) {
        console.out().println(LocalTime.now(ZoneId.systemDefault()).format(TIME_FORMAT) + "  " + line);
    }

    /** Returns whether a member became unavailable without a graceful stop. */
    private static boolean isMemberLoss(ClusterEvent event) {
        return event instanceof ClusterEvent.Died || event instanceof ClusterEvent.Paused;
    }

    /** Returns whether the event is a minor startup step, which is soon followed by a more informative event. */
    private static boolean isIntermediate(ClusterEvent event) {
        return event instanceof ClusterEvent.PortsAssigned || event instanceof ClusterEvent.Listening;
    }

    private void redraw() {
        if (redrawsInPlace) {
            redrawn.show(checklist.lines(colours));
        }
    }

    /** Prints the member table, the members' command lines and example requests. */
    synchronized void ready(LocalCluster cluster, OnExit onExit) throws ClusterException, InterruptedException {
        quorum = cluster::quorum;
        ClusterLayout layout = cluster.layout();
        // The owner knows its members' states even if a full disk has kept them out of the files.
        List<ClusterStatus.ObservedMember> members = layout.members().stream()
                .map(member -> new ClusterStatus.ObservedMember(member, cluster.status(member.name())))
                .toList();
        ready(
                new ClusterStatus(layout, ClusterStatus.Ownership.OWNED, OptionalLong.empty(), members),
                cluster.client(),
                onExit);
    }

    /** Prints the same for a cluster that the app has started. */
    synchronized void attached(ClusterStatus cluster, OnExit onExit)
            throws ClusterException, IOException, InterruptedException {
        ClusterLayout layout = cluster.layout();
        console.out().println("Attached to the cluster that the app started in " + layout.folder());
        try (V2Client client = new V2Client(layout.endpoints(), layout.access().guestOptions())) {
            ready(cluster, client, onExit);
        }
    }

    private void ready(ClusterStatus cluster, V2Client client, OnExit onExit)
            throws ClusterException, InterruptedException {
        ClusterAddresses addresses = new KnownCluster(cluster.layout().folder()).addresses(cluster);
        List<Endpoint> awake = cluster.awakeEndpoints();
        Table table = new Table("Member", "Client", "Peer", "State");
        for (ClusterStatus.ObservedMember observed : cluster.members()) {
            MemberLayout member = observed.member();
            table.row(
                    member.name(),
                    Integer.toString(member.ports().clientPort()),
                    Integer.toString(member.ports().peerPort()),
                    state(member, observed.state(), client.via(member.endpoint())));
        }
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.addAll(table.lines(colours));
        lines.addAll(FailedMember.outsideChanges(cluster.layout()));
        ListenReport.address(addresses.own())
                .ifPresent(address -> lines.addAll(List.of("", "Also listening on " + address)));

        lines.add("");
        lines.addAll(manualStart(cluster));
        lines.add("");
        for (ClusterStatus.ObservedMember observed : cluster.members()) {
            if (observed.state() instanceof ProcessState.Failed failed) {

                lines.addAll(FailedMember.lines(cluster.layout(), observed.member(), failed, cluster.quorum()));
                lines.add("");
            }
        }
        if (cluster.quorum().hasMajority()) {
            lines.add("Try:");
            LocalAccess access = cluster.layout().access();
            RootLogin login = login(cluster);
            lines.addAll(
                    !access.security().tls() && !login.isUsed()
                            ? examples(awake, programs, shell, OperatingSystem.current())
                            : examples(awake.getFirst(), access, login, OperatingSystem.current()));
        } else {
            lines.add(cluster.quorum().message());
        }
        lines.add("");
        lines.addAll(portWarning.lines(addresses.own(), programs, shell, colours));
        lines.add(
                switch (onExit) {
                    case STOPPED -> "Ctrl+C stops all members and keeps their data.";
                    case LEFT_TO_APP ->
                        "The members keep running until the app quits: " + nextCommands(cluster.layout());
                    case ALREADY_DETACHED ->
                        "Ctrl+C exits only this command. The members are detached and keep running: "
                                + nextCommands(cluster.layout());
                    case DETACHED -> "The members keep running in the background: " + nextCommands(cluster.layout());
                });
        console.out().println(String.join("\n", lines));
        ListenReport.startWarning(cluster.layout(), awake)
                .ifPresent(warning -> console.err().println("e3fx: warning: " + warning));
        addresses.warnings().forEach(warning -> console.err().println("e3fx: warning: " + warning));
        isServing = true;
    }

    private List<String> manualStart(ClusterStatus cluster) throws ClusterException {
        if (console.isTerminal()) {

            return List.of(
                    "To print the commands that start the members manually:",
                    "  "
                            + shell.line(programs.e3fx(
                                    "eject", "-c", cluster.layout().name())));
        }
        List<String> lines = new ArrayList<>(List.of("To start a member manually:"));
        for (MemberLayout member : cluster.layout().members()) {
            lines.add("  # " + member.name());
            lines.add("  "
                    + shell.line(NodeCommand.of(NodeRuntime.find(), cluster.layout(), member)
                            .arguments()));
        }
        return List.copyOf(lines);
    }

    /** Reports alarms and a full disk when they appear, and when they are gone. */
    synchronized void storage(StorageStatus storage) {
        List<String> lines = StorageReport.problems(storage, colours);
        boolean isUnknown = lines.isEmpty() && storage.quota().isEmpty();
        if (isUnknown || lines.equals(storageProblems)) {
            return;
        }
        storageProblems = lines;
        (lines.isEmpty() ? List.of("no alarms are active, and the disk has free space") : lines)
                .forEach(this::printWithTime);
    }

    /** Warns that running members keep their current heap size and flags until they are restarted. */
    void settingsPending(String cluster, ClusterSettings before, ClusterSettings after) {
        String restart = ": restart them with '" + ClusterName.commandLine("down", cluster) + "' and '"
                + ClusterName.commandLine("up", cluster) + "'.";
        if (!before.memory().equals(after.memory())) {
            console.out().println("The memory setting is saved, but running members keep their current heap" + restart);
        }
        if (!before.memberFlags().equals(after.memberFlags())) {
            console.out().println("The member flags are saved, but running members keep their current flags" + restart);
        }
    }

    void failed(ClusterException e) {
        failed = true;
        console.err().println("e3fx: " + e.getMessage());
    }

    /**
     * Stops reporting member exits, which are expected from now on.
     *
     * @param announce whether to announce the shutdown; false if {@code down} has already stopped the members
     */
    void stopping(boolean announce) {
        stopping.countDown();
        if (announce && !failed) {
            console.out().println("Stopping the members…");
        }
    }

    /** Prints the final line after the members have stopped. */
    void stopped() {
        if (!failed) {
            console.out().println("Stopped. The data is kept for the next 'up'.");
        }
    }

    /**
     * Prints the final line when the members keep running.
     *
     * @param announce false if the user has already been informed
     */
    void leftRunning(ClusterLayout layout, boolean announce) {
        stopping.countDown();
        String line = "The members are still running: " + nextCommands(layout);
        if (failed) {
            console.err().println(line);
        } else if (announce) {
            console.out().println(line);
        }
    }

    private static String nextCommands(ClusterLayout layout) {

        return "list them with '" + ClusterName.commandLine("ps", layout.name()) + "', stop them with '"
                + ClusterName.commandLine("down", layout.name()) + "'.";
    }

    /** Returns example commands: v3 writes with etcdctl and curl, then v2 requests that each use a different member. */
    public static List<String> examples(List<Endpoint> endpoints, Programs programs, Shell shell, OperatingSystem os) {
        // In Windows PowerShell, "curl" without the extension is an alias of Invoke-WebRequest.
        String curl = os.executable("curl");
        String first = endpoints.getFirst().toString();
        boolean omitsEndpoint = programs.script().isEmpty() && first.equals(ETCDCTL_DEFAULT_ENDPOINT);
        String where = omitsEndpoint ? "" : " --endpoints " + first;
        return List.of(
                "  "
                        + shell.withVariable(
                                "ETCDCTL_API", "3", shell.line(programs.etcdctl()) + where + " put foo \"Hello foo\""),
                v3Put(shell, List.of(curl), endpoints.getFirst()),
                "  " + curl + " -L " + first + "/v2/keys/foo -XPUT -d value=\"Hello foo\"",
                "  " + curl + " -L " + endpoints.get(1 % endpoints.size()) + "/v2/keys/foo",
                "  " + curl + " -L " + endpoints.get(2 % endpoints.size()) + "/v2/members");
    }

    private static RootLogin login(ClusterStatus cluster) throws ClusterException, InterruptedException {
        try {
            RootLogin stored = new AuthRecord(cluster.layout().folder()).login(cluster, ApiVersion.V2);
            if (stored.isUsed() || !AuthRecord.isEnabled(cluster)) {
                return stored;
            }
            // A client has enabled auth, so only the user knows the password.
            String advice = StoredPassword.advice(cluster.layout().access(), ApiVersion.V2)
                    .message();
            return new RootLogin(Optional.empty(), Optional.of(advice));
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        }
    }

    /** Returns example commands for a cluster with TLS or auth. No command contains the password. */
    private List<String> examples(Endpoint member, LocalAccess access, RootLogin login, OperatingSystem os) {
        String name = String.valueOf(access.folder().getFileName());
        String env =
                console.isTerminal() ? shell.line(programs.e3fx("env", name)) : ClusterName.commandLine("env", name);
        String user = login.advice().isPresent() ? " --user root" : "";
        List<String> lines = new ArrayList<>(List.of(
                "  " + shell.evaluate(env), "  " + shell.line(programs.etcdctl()) + user + " put foo \"Hello foo\""));
        List<String> curl = new ArrayList<>(access.curlTlsOptions());
        if (login.isUsed()) {
            curl.addAll(
                    login.credentials().isPresent()
                            ? List.of("--config", access.curlConfig().toString())
                            : List.of("-u", "root"));
        }
        curl.addFirst(os.executable("curl"));
        // The curl that comes with Windows cannot read a client certificate in PEM format.
        boolean canUseCurl = !os.isWindows() || !access.security().tls();
        if (canUseCurl) {
            lines.add("  " + shell.line(curl) + " " + member + "/v2/keys/foo -XPUT -d value=\"Hello foo\"");
        }
        // With auth, omit the v3 curl example, which would need a second request to get a token.
        if (login.credentials().isPresent()) {
            lines.add("The password of root is in " + access.passwordFile());
        } else if (canUseCurl && !login.isUsed()) {
            lines.add(v3Put(shell, curl, member));
        }
        return lines;
    }

    private static String v3Put(Shell shell, List<String> curl, Endpoint member) {
        String body = "{\"key\":\"" + Bytes.of("foo").base64() + "\",\"value\":\""
                + Bytes.of("Hello foo").base64() + "\"}";
        return "  "
                + shell.line(Stream.concat(curl.stream(), Stream.of(member + "/v3/kv/put", "-d", body))
                        .toList());
    }

    /** Waits briefly and returns whether this process is shutting down, in which case member exits are expected. */
    private boolean awaitStopping() {
        try {
            return stopping.await(INTERRUPT_GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private String state(MemberLayout layout, ProcessState status, V2Client member) {
        return switch (status) {
            case ProcessState.Stopped _ -> "stopped";
            case ProcessState.Starting s -> "starting, PID " + s.pid();
            case ProcessState.Up r ->
                "running, " + (layout.isLearner() ? "learner" : role(layout.name(), member)) + ", PID " + r.pid();
            case ProcessState.Paused p -> "paused, PID " + p.pid();
            case ProcessState.Failed f -> "failed" + EventText.withStatus(f.exitCode());
        };
    }

    private String role(String name, V2Client member) {
        try {
            return switch (member.stats().value().role()) {
                case LEADER -> {
                    // Record the leader now. Otherwise the poller might notice it later and report a leader change.
                    report(new ClusterEvent.LeaderKnown(name));
                    yield "leader";
                }
                case FOLLOWER -> "follower";
                case CANDIDATE -> "candidate";
                case UNKNOWN -> "up";
            };
        } catch (EtcdException _) {
            return "not responding";
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "unknown";
        }
    }
}
