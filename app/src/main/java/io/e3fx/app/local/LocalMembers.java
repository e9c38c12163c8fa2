package io.e3fx.app.local;

import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.cluster.members.FaultMeter;
import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.cluster.members.MemberActions.Setup;
import io.e3fx.app.local.LocalViewModel.Pending;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.LocalLogin;
import io.e3fx.app.ui.Background;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.NodeCommand;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.util.Subscription;

/** The members of one local cluster: their processes, their faults and the commands to them. Confined to the FX thread. */
public final class LocalMembers implements MemberActions {

    private final LocalViewModel cluster;
    private final ClusterControl control;
    private final LocalStatePoll poll;
    private final Consumer<Optional<String>> failure;
    private final ClusterTexts texts;
    private final Background background;
    private final LocalFaults faults;
    private final ObservableList<ClusterCommand> inFlight = FXCollections.observableArrayList();
    private FaultMeter meter = FaultMeter.NONE;
    private Optional<Instant> commandEndedAt = Optional.empty();

    LocalMembers(
            LocalViewModel cluster,
            ClusterControl control,
            LocalStatePoll poll,
            Consumer<Optional<String>> failure,
            ClusterTexts texts,
            Background background) {
        this.cluster = cluster;
        this.control = control;
        this.poll = poll;
        this.failure = failure;
        this.texts = texts;
        this.background = background;
        this.faults = new LocalFaults(control::faults, background, background.scheduler());
    }

    public LocalViewModel cluster() {
        return cluster;
    }

    public LocalState state() {
        return cluster.state();
    }

    private Pending pending() {
        return cluster.pendingProperty().get();
    }

    ObservableList<ClusterCommand> inFlight() {
        return inFlight;
    }

    void invalidateFaults() {
        faults.invalidate();
    }

    @Override
    public void stop() {
        cluster.stop();
    }

    @Override
    public boolean isStarting() {
        return cluster.isStarting();
    }

    @Override
    public boolean isStopped() {
        return cluster.isStopped();
    }

    @Override
    public boolean isDiskFull() {
        return state().isDiskFull();
    }

    @Override
    public List<String> crashCauses() {
        return isStopped() && state().hasCrashed() ? texts.crashCauses(state()) : List.of();
    }

    @Override
    public Optional<Downtime> downtime() {
        if (!isStopped()) {
            return Optional.empty();
        }
        if (!state().exists()) {
            return Optional.of(Downtime.DELETED);
        }
        return Optional.of(state().hasCrashed() ? Downtime.CRASHED : Downtime.STOPPED);
    }

    @Override
    public void setResponding(Set<String> members) {
        poll.setResponding(members);
    }

    @Override
    public Optional<String> loginAdvice(ConnectionSettings rejected) {
        boolean usedStoredLogin = state().connection()
                .filter(stored -> LocalLogin.prompting(stored)
                        .credentials()
                        .equals(LocalLogin.prompting(rejected).credentials()))
                .isPresent();
        if (!usedStoredLogin) {
            return Optional.empty();
        }
        return state().status()
                .map(status -> texts.message(LocalLogin.advice(status.layout().access(), rejected)));
    }

    @Override
    public Optional<ProcessState> process(String member) {
        boolean isEnding = pending() == Pending.STOP
                || inFlight.contains(new ClusterCommand.Stop(member))
                || inFlight.contains(new ClusterCommand.Kill(member));
        return state().member(member)
                .map(ClusterStatus.ObservedMember::state)
                .map(state -> isEnding && state.processId().isPresent()
                        ? new ProcessState.Stopping(state.processId().get())
                        : state);
    }

    @Override
    public Optional<Supplier<Setup>> setup(String member) {
        return state().status()
                .flatMap(status ->
                        status.member(member).map(found -> () -> readSetup(status.layout(), found.member())));
    }

    private static Setup readSetup(ClusterLayout layout, MemberLayout member) {
        Path folder = member.dataDirectory();
        return new Setup(folder, Folders.sizeBytes(folder), NodeCommand.publicFlags(layout, member));
    }

    @Override
    public Optional<String> memberAt(URI peerUrl) {
        return state().members().stream()
                .map(ClusterStatus.ObservedMember::member)
                .filter(member -> member.peerUrl().equals(peerUrl))
                .map(MemberLayout::name)
                .findFirst();
    }

    @Override
    public boolean isLearner(String member) {
        return state().member(member)
                .filter(observed -> observed.member().isLearner())
                .isPresent();
    }

    @Override
    public Optional<String> failure(String member) {
        return state().member(member).flatMap(texts::failure);
    }

    @Override
    public Optional<IssuedCommand> lastFault(String member) {
        return state().member(member).flatMap(ClusterStatus.ObservedMember::lastFault);
    }

    @Override
    public List<InjectedFault> faults() {
        return pending() == Pending.NONE && state().isRunning() ? faults.current() : List.of();
    }

    /** The log of a member; empty if there is no such member. Blocks, so do not call it on the FX thread. */
    public Optional<LogTail> log(String member) {
        return control.read().member(member).map(observed -> new LogTail(observed.member()));
    }

    @Override
    public boolean isBusy() {
        return !inFlight.stream().allMatch(LocalMembers::showsProgressInRow);
    }

    @Override
    public boolean isInjecting() {
        return inFlight.stream().anyMatch(FaultMeter::canStopWrites);
    }

    private static boolean showsProgressInRow(ClusterCommand command) {
        return command instanceof ClusterCommand.Start
                || command instanceof ClusterCommand.Stop
                || command instanceof ClusterCommand.Kill;
    }

    @Override
    public void execute(ClusterCommand command) {
        boolean isDown = state().status()
                .filter(status -> status.ownership() != ClusterStatus.Ownership.NONE)
                .isEmpty();
        if (command instanceof ClusterCommand.Start && isDown && state().exists()) {
            cluster.start(() -> {});
        } else {
            execute(List.of(command));
        }
    }

    /** Clears all injected faults, and makes every member run again. */
    void healAll() {
        // A paused member cannot be healed, and a starting one needs a connected quorum.
        List<ClusterCommand> commands = new ArrayList<>(state().startCommands());
        long resumes = commands.stream()
                .filter(ClusterCommand.Resume.class::isInstance)
                .count();
        commands.add((int) resumes, new ClusterCommand.Heal(Optional.empty()));
        execute(commands);
    }

    /** Measures each fault with this meter, until the subscription is cancelled or another meter replaces it. */
    public Subscription measureWith(FaultMeter next) {
        meter = next;
        return () -> meter = meter.equals(next) ? FaultMeter.NONE : meter;
    }

    @Override
    public Optional<Instant> lastCommandAt() {
        boolean isInProgress =
                !inFlight.isEmpty() || cluster.experiments().running().getValue();
        return isInProgress ? Optional.of(background.scheduler().instant()) : commandEndedAt;
    }

    void execute(List<ClusterCommand> commands) {
        // Clear the failure first, so that the same error is shown again if it recurs.
        failure.accept(Optional.empty());
        LocalState before = state();
        List<String> warned = cluster.warnings();
        inFlight.addAll(commands);
        List<ClusterCommand> done = new CopyOnWriteArrayList<>();
        Consumer<Optional<String>> logged = cluster.log().begin(commands, done);
        FaultMeter.Baseline baseline = commands.stream().anyMatch(FaultMeter::canStopWrites)
                ? meter.startMeasuring()
                : FaultMeter.Baseline.NONE;
        poll.change(
                () -> {
                    baseline.await();
                    for (ClusterCommand command : commands) {
                        control.execute(command);
                        done.add(command);
                    }
                },
                problem -> {
                    done.replaceAll(command -> withNewMember(command, before));
                    logged.accept(problem);
                    commands.forEach(inFlight::remove);
                    commandEndedAt = Optional.of(background.scheduler().instant());
                    faults.invalidate();
                    boolean isExplained = !warned.containsAll(cluster.warnings()) || pending() == Pending.STOP;
                    if (problem.isPresent() && !isExplained) {
                        failure.accept(blockedStart(commands).or(() -> problem));
                    }
                });
    }

    /** The owner chooses the name of a new member. */
    private ClusterCommand withNewMember(ClusterCommand command, LocalState before) {
        if (!(command instanceof ClusterCommand.Add add)) {
            return command;
        }
        Optional<String> added = state().members().stream()
                .map(observed -> observed.member().name())
                .filter(name -> before.member(name).isEmpty())
                .findFirst();
        return new ClusterCommand.Add(added, add.isLearner());
    }

    /** Describes what has kept a member from starting. The owner's own message is written for a terminal. */
    private Optional<String> blockedStart(List<ClusterCommand> commands) {
        for (ClusterStatus.ObservedMember observed : state().members()) {
            boolean wasRequested = commands.stream()
                    .anyMatch(command -> command instanceof ClusterCommand.Start(List<String> names)
                            && names.contains(observed.member().name()));
            if (wasRequested && observed.state() instanceof ProcessState.Failed failed && !failed.wasStarted()) {
                return texts.failure(observed);
            }
        }
        return Optional.empty();
    }
}
