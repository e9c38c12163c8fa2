package io.e3fx.app.local;

import io.e3fx.app.local.ClusterControl.Lifetime;
import io.e3fx.app.local.experiments.ExperimentsViewModel;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.LocalLogin;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterMove;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.FreshStart;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.SharedAccess;
import io.e3fx.launcher.cluster.StoppedCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/** One local cluster: its observed state, and the requests that start, stop or change all of it. Confined to the FX thread. */
public final class LocalViewModel implements AutoCloseable {

    /** The request that the user is waiting for. It says nothing about the members, which {@link LocalState} describes. */
    public enum Pending {
        NONE,
        START,
        STOP
    }

    private final LocalLog log;
    private final ClusterControl control;
    private final ClusterTexts texts;
    private final Background background;
    private final LocalStatePoll poll;
    private final LocalMembers members;
    private final ExperimentsViewModel experiments;
    private final ReadOnlyObjectWrapper<Pending> pending = new ReadOnlyObjectWrapper<>(Pending.NONE);
    private final ReadOnlyObjectWrapper<StartProgress> progress =
            new ReadOnlyObjectWrapper<>(StartProgress.of(List.of()));
    private final ReadOnlyObjectWrapper<Optional<String>> failure = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty keepsRunningByDefault = new SimpleBooleanProperty();
    private ClusterRequest request = ClusterRequest.ANY;

    /** The start in progress, or the one that has started the running members. */
    private Optional<Attempt> attempt = Optional.empty();

    public LocalViewModel(ClusterControl control, ClusterTexts texts, Background background) {
        this.control = control;
        this.texts = texts;
        this.background = background;
        this.log = new LocalLog(texts.texts());
        this.poll = new LocalStatePoll(control, texts, background);
        this.members = new LocalMembers(this, control, poll, failure::set, texts, background);
        this.experiments = new ExperimentsViewModel(control.folder(), background, texts::message);
        stateProperty().subscribe(this::stateChanged);
        keepsRunningByDefault.subscribe((_, keeps) -> defaultChanged(keeps));
        refresh();
    }

    public ReadOnlyObjectProperty<LocalState> stateProperty() {
        return poll.stateProperty();
    }

    public LocalState state() {
        return stateProperty().get();
    }

    public ReadOnlyObjectProperty<Pending> pendingProperty() {
        return pending.getReadOnlyProperty();
    }

    /** The steps of the current or most recent start. */
    ReadOnlyObjectProperty<StartProgress> progressProperty() {
        return progress.getReadOnlyProperty();
    }

    /** Why the last request failed. */
    public ReadOnlyObjectProperty<Optional<String>> failureProperty() {
        return failure.getReadOnlyProperty();
    }

    /** The preference that applies unless the cluster has its own setting. */
    public BooleanProperty keepsRunningByDefaultProperty() {
        return keepsRunningByDefault;
    }

    /** Returns the result of a query of this model, and keeps it current. */
    public <T> ObservableValue<T> observe(Function<LocalViewModel, T> query) {
        return Bindings.createObjectBinding(
                () -> query.apply(this), stateProperty(), pending, failure, keepsRunningByDefault, members.inFlight());
    }

    public String name() {
        return String.valueOf(folder().getFileName());
    }

    public boolean isDefault() {
        return name().equals(ClusterName.DEFAULT);
    }

    public Path folder() {
        return control.folder();
    }

    public LocalMembers members() {
        return members;
    }

    public ExperimentsViewModel experiments() {
        return experiments;
    }

    public void refresh() {
        poll.refresh();
    }

    /** Reads the state, and then runs the action. */
    public void refresh(Runnable then) {
        poll.refresh(then);
    }

    private void stateChanged(LocalState before, LocalState now) {
        members.invalidateFaults();
        if (pending.get() != Pending.NONE) {
            return;
        }
        boolean wasStartedOrStopped = before.isRunning() != now.isRunning();
        if (wasStartedOrStopped) {
            attempt = Optional.empty();
        }
        boolean hasRecovered = now.is(ClusterSummary.Condition.RUNNING) && !before.is(ClusterSummary.Condition.RUNNING);
        if (wasStartedOrStopped || hasRecovered || before.exists() != now.exists()) {
            dismissFailure();
        }
    }

    /** Whether the cluster can start only if the user supplies its seed again. */
    public boolean needsSeed() {
        boolean isUnfinished = state() instanceof LocalState.Present present && present.needsSeed();
        return isUnfinished && isStopped() && request.equals(ClusterRequest.ANY);
    }

    /** Starts what is missing. After a start that failed or was cancelled, repeats its request. */
    public void start(Runnable show) {
        if (pending.get() == Pending.NONE && state().acceptsClients()) {
            members.execute(state().startCommands());
            show.run();
        } else {
            start(request, show);
        }
    }

    /**
     * Starts the cluster, and discards the request when it is no longer needed.
     *
     * @param show runs once, as soon as the members accept clients
     */
    public void start(ClusterRequest wanted, Runnable show) {
        if (pending.get() != Pending.NONE) {
            if (!wanted.equals(request)) {
                background.execute(wanted::discard);
            }
            return;
        }
        setRequest(wanted);
        Attempt started = new Attempt(show);
        attempt = Optional.of(started);
        progress.set(StartProgress.of(state().members().stream()
                .map(ClusterStatus.ObservedMember::member)
                .toList()));
        pending.set(Pending.START);
        failure.set(Optional.empty());
        Lifetime byDefault = lifetime(keepsRunningByDefault.get());
        boolean isRestart = state().exists() && wanted.equals(ClusterRequest.ANY);
        poll.change(
                () -> {
                    // A cluster that was deleted since the last read must not come back with default settings.
                    if (!isRestart || control.read().exists()) {
                        control.start(wanted, byDefault, started);
                    }
                },
                started::ended);
    }

    private void setRequest(ClusterRequest next) {
        if (!next.equals(request)) {
            background.execute(request::discard);
            request = next;
        }
    }

    /** Forgets the last failure, and the request that a retry would repeat. */
    void dismissFailure() {
        setRequest(ClusterRequest.ANY);
        failure.set(Optional.empty());
    }

    public boolean canStop() {
        return isStarting() || (pending.get() == Pending.NONE && state().isRunning());
    }

    /** Stops all members, or cancels the start. */
    public void stop() {
        if (isStarting()) {
            attempt.ifPresent(Attempt::cancel);
            pending.set(Pending.STOP);
            background.execute(control::close);
        } else if (canStop()) {
            stopMembers(_ -> {});
        }
    }

    private void stopMembers(Consumer<Optional<String>> done) {
        // After 'up --detach' the option is shown as selected, and it stays so for the next start.
        if (state() instanceof LocalState.Present present && present.summary().isDetached() && !setting()) {
            poll.change(() -> control.setKeepsRunning(true), _ -> {});
        }
        failure.set(Optional.empty());
        pending.set(Pending.STOP);
        attempt = Optional.empty();
        poll.change(() -> control.execute(new ClusterCommand.Down()), problem -> {
            failure.set(state().isRunning() ? problem : Optional.empty());
            pending.set(Pending.NONE);
            done.accept(failure.get());
        });
    }

    public boolean canReset() {
        return pending.get() == Pending.NONE && state() instanceof LocalState.Present;
    }

    /** Stops the cluster, and replaces its data. If that fails, a running cluster restarts. {@code done} receives the error, if any. */
    void reset(FreshStart checked, Consumer<Optional<String>> done) {
        boolean wasRunning = state().isRunning();
        stopAndChange(checked::replaceData, problem -> {
            if (problem.isEmpty()) {
                dismissFailure();
            }
            done.accept(problem);
            if (problem.isPresent() && wasRunning && isStopped()) {
                start(() -> {});
            }
        });
    }

    public LocalLog log() {
        return log;
    }

    /** Deletes the stopped cluster with its folder. {@code done} receives the error, if any. */
    public void delete(Consumer<Optional<String>> done) {
        poll.change(() -> new StoppedCluster(new KnownCluster(folder())).wipe(StoppedCluster.Extent.EVERYTHING), done);
    }

    /** Stores settings. A running cluster restarts, also if they are rejected. {@code done} receives the error, if any. */
    void configure(ClusterControl.Work store, Consumer<Optional<String>> done) {
        if (isStopped()) {
            poll.change(store, problem -> {
                if (problem.isEmpty()) {
                    failure.set(Optional.empty());
                }
                done.accept(problem);
            });
            return;
        }
        stopAndChange(store, problem -> {
            done.accept(problem);
            if (isStopped()) {
                start(() -> {});
            }
        });
    }

    /** Stops the members, and moves the cluster to other ports. {@code done} receives the error, if any. */
    public void move(int firstPort, Consumer<Optional<String>> done) {
        String change = texts.texts().get("localLog.port", Integer.toString(firstPort));
        stopAndChange(
                () -> ClusterMove.run(new KnownCluster(folder()), firstPort),
                log.begin(change).andThen(done));
    }

    private void stopAndChange(ClusterControl.Work change, Consumer<Optional<String>> done) {
        if (pending.get() != Pending.NONE) {
            done.accept(Optional.of(texts.texts().get("local.pending")));
            return;
        }
        stopMembers(problem -> {
            if (problem.isPresent()) {
                done.accept(problem);
            } else {
                poll.change(change, done);
            }
        });
    }

    /** Passes on the endpoints that no other program holds. */
    public void findOwnEndpoints(Consumer<List<Endpoint>> then) {
        if (state().isRunning()) {
            then.accept(state().connectionEndpoints());
        } else {
            background.run(new KnownCluster(folder())::endpoints, then);
        }
    }

    /** Whether containers and other computers can connect now. */
    boolean isShared() {
        boolean isReady = pending.get() == Pending.NONE && state().acceptsClients();
        return isReady && isSetToShare();
    }

    /** Whether containers and other computers can connect whenever the cluster runs. */
    public boolean isSetToShare() {
        return state().settings().exposedAddress().isPresent();
    }

    /** Passes on what other computers need in order to connect, unless the members listen only on loopback. */
    void readSharedAccess(Consumer<SharedAccess> then) {
        poll.change(
                () -> SharedAccess.read(new KnownCluster(folder()))
                        .ifPresent(shared -> background.mailbox().post(() -> then.accept(shared))),
                problem -> problem.ifPresent(_ -> failure.set(problem)));
    }

    /** Whether another program has kept a member from one of its ports. */
    boolean hasBusyPort() {
        for (ClusterStatus.ObservedMember member : state().members()) {
            if (member.state() instanceof ProcessState.Failed failed
                    && failed.blocker().filter(ClusterRejection::isBusyPeerPort).isPresent()) {
                return true;
            }
        }
        return state() instanceof LocalState.Present present
                && !present.movedPorts().isEmpty();
    }

    /** Whether the running members, or else those of the next start, outlive the app. */
    public boolean keepsRunning() {
        if (!isStarting() && state() instanceof LocalState.Present present && present.isRunning()) {
            return present.summary().isDetached() || present.endsWithOtherProcess();
        }
        return setting();
    }

    private boolean setting() {
        return state().keepsRunning().orElse(keepsRunningByDefault.get());
    }

    /** The option changes the cluster's owner, which would interrupt a request. */
    public boolean canToggleKeepRunning() {
        boolean isIdle = pending.get() == Pending.NONE && members.inFlight().isEmpty();
        return isIdle && state() instanceof LocalState.Present present && !present.endsWithOtherProcess();
    }

    public void toggleKeepRunning() {
        boolean keeps = !keepsRunning();
        poll.change(
                () -> {
                    control.setLifetime(lifetime(keeps));
                    control.setKeepsRunning(keeps);
                },
                failure::set);
    }

    private void defaultChanged(boolean keeps) {
        boolean followsDefault = attempt.isPresent() && state().keepsRunning().isEmpty();
        if (followsDefault && canToggleKeepRunning()) {
            poll.change(() -> control.setLifetime(lifetime(keeps)), failure::set);
        }
    }

    private static Lifetime lifetime(boolean keepsRunning) {
        return keepsRunning ? Lifetime.DETACHED : Lifetime.STOPS_WITH_APP;
    }

    /** What the user must know about the running cluster: its failed members and moved ports. */
    List<String> warnings() {
        return pending.get() == Pending.NONE && state().isRunning() ? texts.warnings(state()) : List.of();
    }

    /** What Home reports about the cluster. The error of a failed start already includes the members' causes. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(failure.get().map(List::of).orElseGet(members::crashCauses));
        problems.addAll(warnings());
        return problems.stream().distinct().toList();
    }

    public boolean isStarting() {
        return pending.get() == Pending.START;
    }

    public boolean isStopped() {
        return pending.get() == Pending.NONE && !state().isRunning();
    }

    public boolean hasFailedToStart() {
        return isStopped() && failure.get().isPresent();
    }

    /** Passes on the settings for a copied command, after checking their password file if they have one. */
    public void verifyLogin(ConnectionSettings access, Consumer<ConnectionSettings> then) {
        if (LocalLogin.usesFile(access)) {
            KnownCluster cluster = new KnownCluster(folder());
            var _ = background.runInterruptibly(() -> LocalLogin.verify(cluster, access), then);
        } else {
            then.accept(access);
        }
    }

    /** Called when the app exits. The caller must close the control afterwards. */
    @Override
    public void close() {
        attempt.ifPresent(Attempt::cancel);
        poll.close();
        experiments.cancel();
        setRequest(ClusterRequest.ANY);
    }

    private final class Attempt implements ClusterControl.StartListener {
        private final FxBatch<ClusterEvent> events = new FxBatch<>(background.mailbox(), this::accept);
        private final Runnable show;
        private boolean isShown;
        private volatile boolean isCancelled;

        Attempt(Runnable show) {
            this.show = show;
        }

        @Override
        public void prepared(List<MemberLayout> layouts) {
            background.mailbox().post(() -> progress.set(StartProgress.of(layouts)));
        }

        @Override
        public void spawned() {
            background.mailbox().post(() -> refresh(this::showOnce));
        }

        @Override
        public void onEvent(ClusterEvent event) {
            events.add(event);
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }

        void cancel() {
            isCancelled = true;
        }

        private void accept(List<ClusterEvent> batch) {
            for (ClusterEvent event : batch) {
                progress.set(progress.get().after(event));
                if (event instanceof ClusterEvent.ChangeUnfinished(String member, String problem)) {
                    failure.set(Optional.of(member + ": " + problem));
                }
            }
            members.invalidateFaults();
            // A read probes the members, which need the CPU while they start. The start ends with a read.
            if (!isStarting()) {
                refresh();
            }
        }

        private void showOnce() {
            if (!isShown && !isCancelled && state().acceptsClients()) {
                isShown = true;
                show.run();
            }
        }

        void ended(Optional<String> problem) {
            if (isCancelled) {
                if (!state().exists()) {
                    setRequest(ClusterRequest.ANY);
                }
                stopMembers(_ -> {});
                return;
            }
            if (problem.isPresent()) {
                failure.set(problem);
            } else {
                setRequest(ClusterRequest.ANY);
                showOnce();
            }
            pending.set(Pending.NONE);
        }
    }
}
