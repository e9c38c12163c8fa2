package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.FaultMeter;
import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.client.EtcdException;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MetricsWindow;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/**
 * Records the history of a cluster for as long as its tab is open, whichever keyspace or page is shown, and runs the write
 * probe. Confined to the FX thread.
 */
public final class TimelineViewModel implements FaultMeter, AutoCloseable {

    private final Scheduler clock;
    private final History history = new History();
    private final RestartDetector restarts = new RestartDetector();
    private final BooleanProperty probing = new SimpleBooleanProperty();
    private final ObjectProperty<Instant> updated;
    private final ObjectProperty<Optional<EtcdException>> rejection = new SimpleObjectProperty<>(Optional.empty());
    private Optional<KeyspaceSession> session = Optional.empty();
    private Optional<ProbeLoop> loop = Optional.empty();
    private Subscription polls = Subscription.EMPTY;
    private Runnable onClusterChanged = () -> {};
    private int shownViewCount;
    private Instant lastObserved = Instant.MIN;
    private boolean isHidden;
    private boolean isStopped;
    private boolean isExperimenting;
    private boolean hasQuorum;

    /**
     * Creates a model that records nothing until {@link #follow} is called.
     *
     * @param isLocal whether this app runs the cluster; only then is the write probe enabled by default
     */
    public TimelineViewModel(boolean isLocal, Scheduler clock) {
        this.clock = clock;
        updated = new SimpleObjectProperty<>(clock.instant());
        probing.set(isLocal);
        probing.subscribe((_, _) -> restartProbe());
    }

    /** Starts recording the member polls of the given session. The history that has already been recorded is kept. */
    public void follow(KeyspaceSession polling, MembersViewModel members) {
        if (session.equals(Optional.of(polling))) {
            return;
        }
        polls.unsubscribe();
        history.switchKeyspace();
        session = Optional.of(polling);
        polls = members.onPoll(poll -> record(poll, members))
                .and(members.downtimeProperty().subscribe(downtime -> setStopped(downtime.isPresent())));
        restartProbe();
    }

    /** Sets what to run when a role, a fault or the leader has changed. */
    public void setOnClusterChanged(Runnable action) {
        onClusterChanged = action;
    }

    /** Sets whether the tab is hidden or its window is minimized. Polls are then rare, and the write probe pauses. */
    public void setHidden(boolean isNowHidden) {
        if (isHidden == isNowHidden) {
            return;
        }
        isHidden = isNowHidden;
        history.setHidden(isHidden);
        restartProbeUnlessRejected();
    }

    /** A stopped cluster has no outage to measure, unless an experiment has killed its last member. */
    private void setStopped(boolean isNowStopped) {
        boolean wasStopped = isStopped;
        isStopped = isNowStopped;
        if (isStopped != wasStopped && !isExperimenting) {
            restartProbeUnlessRejected();
        }
    }

    private void restartProbeUnlessRejected() {
        if (loop.flatMap(ProbeLoop::rejection).isEmpty()) {
            restartProbe();
        }
    }

    /** Keeps the write probe running during an experiment, whichever page is shown. */
    public void setExperimenting(boolean isNowExperimenting) {
        isExperimenting = isNowExperimenting;
        if (isStopped) {
            restartProbeUnlessRejected();
        }
        countShown(0);
    }

    @Override
    public Baseline startMeasuring() {
        restarts.reset();
        return loop.filter(_ -> hasQuorum).map(ProbeLoop::requestBaseline).orElse(Baseline.NONE);
    }

    @Override
    public void close() {
        polls.unsubscribe();
        session = Optional.empty();
        restartProbe();
    }

    History history() {
        return history;
    }

    /** The time of the last poll. Observe it to be notified of changes to the history. */
    ObservableValue<Instant> updatedProperty() {
        return updated;
    }

    /** Whether the user has enabled the write probe. */
    BooleanProperty probingProperty() {
        return probing;
    }

    /** Why the write probe has stopped. */
    ObservableValue<Optional<EtcdException>> rejectionProperty() {
        return rejection;
    }

    /** Keeps the write probe running until the returned subscription is cancelled. */
    Subscription whileShown() {
        countShown(1);
        return () -> countShown(-1);
    }

    private void countShown(int change) {
        shownViewCount += change;
        loop.ifPresent(probes -> probes.setShown(shownViewCount > 0 || isExperimenting));
    }

    /**
     * Returns the end of the poll, which a busy window receives late. A command that was issued meanwhile moves that time,
     * because the history records both at once and must not go back.
     */
    private Instant timeOf(MemberPoll poll, MembersViewModel members, Instant now) {
        Stream<Instant> commands = members.cardsProperty().get().stream()
                .flatMap(card -> members.actions().lastFault(card.member().name()).stream())
                .map(IssuedCommand::at);
        return Stream.concat(Stream.of(poll.endedAt(), lastObserved), commands)
                .filter(time -> !time.isAfter(now))
                .max(Comparator.naturalOrder())
                .orElse(now);
    }

    private void record(MemberPoll poll, MembersViewModel members) {
        Instant now = clock.instant();
        lastObserved = timeOf(poll, members, now);
        boolean hasChanged = history.record(new Observation(
                poll.startedAt(),
                lastObserved,
                members.clusterProperty().get(),
                members.cardsProperty().get(),
                members.actions().faults(),
                members.actions()::lastFault));
        hasQuorum = members.clusterProperty().get().hasQuorum();
        Map<String, MetricsWindow> windows = new HashMap<>();
        for (ObservedMember member : members.clusterProperty().get().members()) {
            session.flatMap(open -> open.facts(member))
                    .map(MemberFacts::metrics)
                    .filter(window -> member.observedState().isUp() && window.isCurrent(now))
                    .ifPresent(window -> windows.put(member.name(), window));
        }
        history.record(now, windows);
        boolean isRestarting = restarts.accept(
                members.cardsProperty().get(),
                members.actions().faults().stream().anyMatch(InjectedFault::hasDuration));
        List<ProbeEvent> probed = loop.map(ProbeLoop::drain).orElse(List.of());
        probed.forEach(history::record);
        members.probedProperty().set(probed.stream().anyMatch(ProbeEvent.Acknowledged.class::isInstance));
        loop.ifPresent(probes -> {
            rejection.set(probes.rejection());
            ObservedCluster cluster = members.clusterProperty().get();
            if (!isRestarting && cluster.upCount() > 0 && !hasQuorum) {
                history.record(new ProbeEvent.NoQuorum(now));
            }
            if (isRestarting) {
                probes.endAlert();
            } else if (hasChanged) {
                probes.clusterChanged();
            }
            if (hasQuorum && cluster.leader().isPresent() && !members.actions().isInjecting()) {
                probes.settled();
            }
        });
        if (hasChanged) {
            onClusterChanged.run();
        }
        updated.set(now);
    }

    private void restartProbe() {
        loop.ifPresent(probes -> {
            probes.close();
            probes.drain().forEach(history::record);
        });
        rejection.set(Optional.empty());
        boolean isWanted = probing.get() && !isHidden && (!isStopped || isExperimenting);
        loop = session.filter(open -> isWanted && open.writeRule().allowsWrites())
                .flatMap(KeyspaceSession::writeProbe)
                .map(probe -> new ProbeLoop(probe, clock));
        countShown(0);
        loop.ifPresent(ProbeLoop::start);
    }
}
