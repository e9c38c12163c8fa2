package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.local.experiments.ExperimentsViewModel;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.client.Retries;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/** Starts and stops a local cluster, and reports its progress. Confined to the FX thread. */
public final class LocalViewModel implements MemberActions, AutoCloseable {

    public enum Phase {
        STOPPED,
        STARTING,
        RUNNING,
        STOPPING
    }

    /**
     * A failure to show to the user.
     *
     * @param message what failed and what to do
     * @param running the cluster's endpoints, if another process is already running it
     */
    public record Failure(String message, List<Endpoint> running) {}

    private final ClusterControl control;
    private final ClusterTexts texts;
    private final Background background;
    private final ExperimentsViewModel experiments;
    private final FxBatch<ClusterEvent> events;
    private final ReadOnlyObjectWrapper<Phase> phase = new ReadOnlyObjectWrapper<>(Phase.STOPPED);
    private final ReadOnlyObjectWrapper<StartProgress> progress = new ReadOnlyObjectWrapper<>(StartProgress.initial());
    private final ReadOnlyObjectWrapper<Optional<Failure>> failure = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<Endpoint>> endpoints = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<Endpoint>> addresses = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<ListenAddress>> exposedAddress =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<ClusterControl.Origin> origin =
            new ReadOnlyObjectWrapper<>(ClusterControl.Origin.STARTED);
    private final ReadOnlyBooleanWrapper keptRunning = new ReadOnlyBooleanWrapper();
    private final Set<String> stopping = new HashSet<>();
    private final LocalFaults faults;
    private Optional<String> unreportedChange = Optional.empty();
    private int runningCommands;
    private boolean isStopped;
    private boolean isPolling;
    private boolean isClosed;

    public LocalViewModel(ClusterControl control, ClusterTexts texts, Background background) {
        this.control = control;
        this.texts = texts;
        this.background = background;
        this.faults = new LocalFaults(control::faults, background, background.scheduler());
        this.experiments = new ExperimentsViewModel(control.folder(), background, texts::message);
        this.events = new FxBatch<>(background.mailbox(), this::accept);
        refreshAddresses();
    }

    public ReadOnlyObjectProperty<Phase> phaseProperty() {
        return phase.getReadOnlyProperty();
    }

    /** The steps of the current or most recent startup. */
    public ReadOnlyObjectProperty<StartProgress> progressProperty() {
        return progress.getReadOnlyProperty();
    }

    /** Why the last start failed, or why members of the running cluster are unavailable. */
    public ReadOnlyObjectProperty<Optional<Failure>> failureProperty() {
        return failure.getReadOnlyProperty();
    }

    /** The members' client endpoints; empty while the cluster is stopped. */
    public ReadOnlyObjectProperty<List<Endpoint>> endpointsProperty() {
        return endpoints.getReadOnlyProperty();
    }

    /**
     * The client endpoints of the running members. If no member is running, these are the endpoints that the next start
     * will use, provided that their ports are free. Empty until the endpoints have been looked up.
     */
    public ReadOnlyObjectProperty<List<Endpoint>> addressesProperty() {
        return addresses.getReadOnlyProperty();
    }

    /** The address beyond loopback on which the members accept clients, if {@code up --listen} has stored one. */
    public ReadOnlyObjectProperty<Optional<ListenAddress>> exposedAddressProperty() {
        return exposedAddress.getReadOnlyProperty();
    }

    /** Who started the members. Meaningful only while the cluster is running. */
    public ReadOnlyObjectProperty<ClusterControl.Origin> originProperty() {
        return origin.getReadOnlyProperty();
    }

    /** Whether the members keep running when the app exits. */
    public ReadOnlyBooleanProperty keptRunningProperty() {
        return keptRunning.getReadOnlyProperty();
    }

    public String name() {
        return String.valueOf(folder().getFileName());
    }

    /** Whether this is the default cluster, which the Start button starts. */
    public boolean isDefault() {
        return name().equals(ClusterName.DEFAULT);
    }

    public Path folder() {
        return control.folder();
    }

    public ExperimentsViewModel experiments() {
        return experiments;
    }

    /** Starts the cluster, with three members if it is new. */
    public void start(Consumer<List<Endpoint>> show) {
        start(ClusterSpec.ANY, () -> {}, show);
    }

    /**
     * Starts the cluster, creating it from {@code spec} if it is new.
     *
     * @param release runs, on any thread, once the files of {@code spec} are no longer needed
     * @param show receives the client endpoints as soon as the processes have started, unless a seed or auth is pending. It is called again when the
     *     cluster is ready, if the endpoints have changed.
     */
    public void start(ClusterSpec spec, Runnable release, Consumer<List<Endpoint>> show) {
        if (phase.get() != Phase.STOPPED) {
            release.run();
            return;
        }
        phase.set(Phase.STARTING);
        isStopped = false;
        unreportedChange = Optional.empty();
        failure.set(Optional.empty());
        progress.set(StartProgress.initial());
        Set<List<Endpoint>> shown = new HashSet<>();
        Consumer<List<Endpoint>> showOnce = now -> {
            if (shown.add(now)) {
                show.accept(now);
            }
        };
        Consumer<List<Endpoint>> spawned = now -> background.mailbox().post(() -> {
            if (isStarting() && !isClosed) {
                showOnce.accept(now);
            }
        });
        background.change(
                () -> {
                    try {
                        return control.start(spec, this::prepared, spawned, events::add);
                    } finally {
                        release.run();
                    }
                },
                outcome -> started(outcome, showOnce),
                defect -> {
                    if (isStarting()) {
                        progress.set(progress.get().failed());
                        report(Optional.of(texts.describe(defect)));
                        // Release the cluster, because some members may have started.
                        stop();
                    }
                });
    }

    @Override
    public boolean isStarting() {
        return phase.get() == Phase.STARTING;
    }

    /** Adopts members that were left running, if any, and calls {@code ready} with their endpoints. */
    public void adopt(Consumer<List<Endpoint>> ready) {
        background.run(() -> control.adopt(events::add), found -> {
            if (found.isPresent() && phase.get() == Phase.STOPPED) {
                onRunning(found.get(), ready);
            }
        });
    }

    /**
     * Reads the certificates and root password of a cluster that another process runs, for use by {@link #connection}.
     * {@code done} receives the error, if any, which may be that the cluster is not ready.
     */
    public void readLogin(Consumer<Optional<String>> done) {
        var _ = background.request(
                control::readLogin, done, defect -> done.accept(Optional.of(texts.describe(defect))));
    }

    /** Returns a connection with the cluster's certificates and root password, if it has any. */
    public ConnectionSettings connection(List<Endpoint> members) {
        return control.connection(members);
    }

    @Override
    public Optional<String> loginAdvice(ConnectionSettings rejected) {
        return control.loginAdvice(rejected);
    }

    /** Toggles whether the members keep running when the app exits. Does nothing unless the cluster is running. */
    public void toggleKeepRunning() {
        if (phase.get() != Phase.RUNNING) {
            return;
        }
        boolean isWanted = !keptRunning.get();
        change(
                () -> control.setLifetime(
                        isWanted ? ClusterControl.Lifetime.DETACHED : ClusterControl.Lifetime.STOPS_WITH_APP),
                problem -> {
                    report(problem);
                    if (phase.get() == Phase.RUNNING && problem.isEmpty()) {
                        keptRunning.set(isWanted);
                    }
                });
    }

    /**
     * Stops the running cluster. During startup, cancels the start and leaves previously running members alone. If the
     * cluster is stopped, clears the last failure.
     */
    @Override
    public void stop() {
        if (phase.get() == Phase.STOPPED) {
            failure.set(Optional.empty());
            return;
        }
        if (phase.get() == Phase.STOPPING) {
            return;
        }
        if (phase.get() == Phase.RUNNING) {
            // Otherwise, the members' problems would be shown as a failed start.
            failure.set(Optional.empty());
        }
        Runnable end = phase.get() == Phase.STARTING ? control::close : control::stopAll;
        phase.set(Phase.STOPPING);
        background.change(
                () -> {
                    end.run();
                    return control.isStopped();
                },
                this::stopped,
                defect -> {
                    report(Optional.of(texts.describe(defect)));
                    stopped(false);
                });
    }

    private void stopped(boolean allStopped) {
        endpoints.set(List.of());
        origin.set(ClusterControl.Origin.STARTED);
        keptRunning.set(false);
        isStopped = allStopped;
        phase.set(Phase.STOPPED);
        refreshAddresses();
    }

    /**
     * Whether no member was running at the last check, regardless of which process owns the cluster. Does not block:
     * the call starts a new check in the background, and a later call returns the result.
     */
    @Override
    public boolean isStopped() {
        if (phase.get() != Phase.STOPPED) {
            return false;
        }
        if (!isPolling) {
            isPolling = true;
            background.poll(control::isStopped, () -> isPolling = false, allStopped -> isStopped = allStopped, _ -> {});
        }
        return isStopped;
    }

    /** Called when the app exits. Does not give up ownership of the cluster; the caller must do that. */
    @Override
    public void close() {
        isClosed = true;
        experiments.cancel();
    }

    @Override
    public Optional<ProcessState> process(String member) {
        return control.status(member)
                .map(state -> stopping.contains(member) && state.processId().isPresent()
                        ? new ProcessState.Stopping(state.processId().get())
                        : state);
    }

    @Override
    public Optional<String> memberAt(URI peerUrl) {
        return control.memberAt(peerUrl);
    }

    @Override
    public Optional<String> failure(String member) {
        return control.failure(member);
    }

    @Override
    public Optional<IssuedCommand> lastFault(String member) {
        return control.lastFault(member);
    }

    @Override
    public List<InjectedFault> faults() {
        return phase.get() == Phase.RUNNING ? faults.current() : List.of();
    }

    @Override
    public boolean isBusy() {
        return runningCommands > 0;
    }

    @Override
    public void execute(ClusterCommand command) {
        if (command instanceof ClusterCommand.Stop(String member)) {
            terminate(member, command);
        } else if (command instanceof ClusterCommand.Kill(String member)) {
            terminate(member, command);
        } else if (command instanceof ClusterCommand.StartAfter) {
            // Clear the displayed failure. If the delayed start fails, a cluster event reports a new one.
            failure.set(Optional.empty());
            submit(command, _ -> {});
        } else {
            // Clear the failure first, so that the same error is shown again if it recurs.
            failure.set(Optional.empty());
            runningCommands++;
            submit(command, problem -> {
                runningCommands--;
                report(problem);
            });
        }
    }

    private void terminate(String member, ClusterCommand command) {
        stopping.add(member);
        submit(command, _ -> stopping.remove(member));
    }

    private void submit(ClusterCommand command, Consumer<Optional<String>> done) {
        change(() -> control.commandReceiver().flatMap(receiver -> attempt(receiver, command)), done);
    }

    /** Runs work that returns its error message, if any. */
    private void change(Retries.Call<Optional<String>> work, Consumer<Optional<String>> done) {
        background.change(work, done, defect -> done.accept(Optional.of(texts.describe(defect))));
    }

    /** Runs the command and returns the error message if it fails. Blocks. */
    private Optional<String> attempt(ClusterCommand.Receiver receiver, ClusterCommand command) {
        try {
            var _ = receiver.executeCommand(command);
        } catch (ClusterException e) {
            return Optional.of(texts.message(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** The log of a member; empty if there is no such member. Blocks, so do not call it on the FX thread. */
    public Optional<LogTail> log(String member) {
        return control.log(member);
    }

    private void report(Optional<String> problem) {
        failure.set(problem.map(message -> new Failure(message, List.of())));
    }

    private void reportHealth() {
        report(control.failureMessage().or(() -> unreportedChange));
        unreportedChange = Optional.empty();
    }

    private void prepared(List<MemberLayout> members) {
        List<String> names = members.stream().map(MemberLayout::name).toList();
        String ports = members.stream()
                .map(member -> Integer.toString(member.ports().clientPort()))
                .collect(Collectors.joining(" \u00b7 "));
        List<Endpoint> places = members.stream().map(MemberLayout::endpoint).toList();
        background.mailbox().post(() -> {
            addresses.set(places);
            progress.set(progress.get().prepared(names, ports));
        });
    }

    private void accept(List<ClusterEvent> batch) {
        faults.invalidate();
        StartProgress next = progress.get();
        for (ClusterEvent event : batch) {
            next = next.after(event);
            if (event instanceof ClusterEvent.ChangeUnfinished(String member, String problem)) {
                unreportedChange = Optional.of(member + ": " + problem);
            }
        }
        progress.set(next);
        if (phase.get() == Phase.RUNNING && batch.stream().anyMatch(LocalViewModel::affectsMembership)) {
            endpoints.set(control.endpoints());
        }
        if (phase.get() == Phase.RUNNING && batch.stream().anyMatch(LocalViewModel::affectsHealth)) {
            reportHealth();
            refreshAddresses();
        }
    }

    void refreshAddresses() {
        if (!isClosed) {
            background.run(control::addresses, addresses::set);
            background.run(control::exposedAddress, exposedAddress::set);
        }
    }

    private static boolean affectsHealth(ClusterEvent event) {
        return event instanceof ClusterEvent.Died
                || event instanceof ClusterEvent.ChangeUnfinished
                || event instanceof ClusterEvent.Paused
                || event instanceof ClusterEvent.Ready;
    }

    private static boolean affectsMembership(ClusterEvent event) {
        return event instanceof ClusterEvent.Added || event instanceof ClusterEvent.Removed;
    }

    /**
     * Waits in the background for another process to shut the cluster down, and then gives up ownership. The other
     * process cannot finish until the cluster has no owner.
     */
    private void releaseWhenDown() {
        background.run(
                () -> {
                    control.awaitDown();
                    return true;
                },
                _ -> {
                    if (phase.get() == Phase.RUNNING && !isClosed) {
                        stop();
                    }
                });
    }

    private void started(ClusterControl.Outcome outcome, Consumer<List<Endpoint>> ready) {
        if (phase.get() != Phase.STARTING) {
            return;
        }
        switch (outcome) {
            case ClusterControl.Outcome.Ready now -> onRunning(now, ready);
            case ClusterControl.Outcome.Failed failed -> {
                progress.set(progress.get().failed());
                failure.set(Optional.of(new Failure(failed.message(), failed.running())));
                phase.set(Phase.STOPPED);
            }
            case ClusterControl.Outcome.Cancelled _ -> phase.set(Phase.STOPPED);
        }
    }

    private void onRunning(ClusterControl.Outcome.Ready now, Consumer<List<Endpoint>> ready) {
        endpoints.set(now.endpoints());
        keptRunning.set(now.origin() == ClusterControl.Origin.FOUND);
        origin.set(now.origin());
        phase.set(Phase.RUNNING);
        releaseWhenDown();
        refreshAddresses();
        ready.accept(now.endpoints());
        reportHealth();
    }

    /**
     * Applies the keep-running preference whenever the cluster starts or the preference changes. A cluster that was
     * already running when the app found it keeps its own setting.
     */
    public Subscription keepRunningWhen(ObservableValue<Boolean> isPreferred) {
        Runnable apply = () -> {
            if (origin.get() == ClusterControl.Origin.STARTED && keptRunning.get() != isPreferred.getValue()) {
                toggleKeepRunning();
            }
        };
        return phase.subscribe((_, _) -> apply.run()).and(isPreferred.subscribe((_, _) -> apply.run()));
    }
}
