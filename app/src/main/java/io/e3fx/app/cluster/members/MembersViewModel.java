package io.e3fx.app.cluster.members;

import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MembershipChange;
import io.e3fx.launcher.health.KnownCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.util.Subscription;

/** The members as of the last poll, and the actions on them. Confined to the FX thread. */
public final class MembersViewModel {

    /**
     * A member, with what is known about its local process.
     *
     * @param process the process state; empty unless the member is local
     * @param failure why the process crashed or failed to start, with the path of its log
     * @param rejections why the launcher would reject wiping or removing this member
     */
    public record Card(
            ObservedMember member,
            Optional<ProcessState> process,
            Optional<String> failure,
            Map<MembershipChange, ClusterRejection> rejections) {

        Optional<ClusterRejection> rejection(MemberCommand command) {
            return Optional.ofNullable(
                    switch (command) {
                        case WIPE -> rejections.get(MembershipChange.WIPE);
                        case REMOVE -> rejections.get(MembershipChange.REMOVE);
                        default -> null;
                    });
        }

        /** Whether the member has a local process in the given state. */
        public boolean isProcess(Class<? extends ProcessState> state) {
            return process.filter(state::isInstance).isPresent();
        }

        boolean isKilled() {
            return process.orElse(null) instanceof ProcessState.Failed failed && failed.isKilled();
        }

        boolean hasUnusableData() {
            return process.orElse(null) instanceof ProcessState.Failed failed && failed.isCausedByData();
        }

        /** Whether the local process has exited or is paused. */
        boolean isHalted() {
            return isProcess(ProcessState.Stopped.class)
                    || isProcess(ProcessState.Failed.class)
                    || isProcess(ProcessState.Paused.class);
        }

        /** Whether the local process has started but is not responding yet. */
        public boolean isStarting() {
            return !member.observedState().isUp() && isProcess(ProcessState.Starting.class);
        }
    }

    private final MemberActions actions;
    private final List<Consumer<MemberPoll>> pollListeners = new ArrayList<>();
    private final BooleanProperty tableShown = new SimpleBooleanProperty();
    private final BooleanProperty probed = new SimpleBooleanProperty();
    private final ReadOnlyObjectWrapper<ObservedCluster> cluster = new ReadOnlyObjectWrapper<>(ObservedCluster.NOTHING);
    private final ReadOnlyObjectWrapper<List<Card>> cards = new ReadOnlyObjectWrapper<>(List.of());

    private final ReadOnlyObjectWrapper<List<InjectedFault>> faults = new ReadOnlyObjectWrapper<>(List.of());

    private final ReadOnlyObjectWrapper<Optional<Downtime>> downtime = new ReadOnlyObjectWrapper<>(Optional.empty());

    public MembersViewModel(MemberActions actions) {
        this.actions = actions;
    }

    public MemberActions actions() {
        return actions;
    }

    /** The result of the last poll. */
    public ReadOnlyObjectProperty<ObservedCluster> clusterProperty() {
        return cluster.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<Optional<Downtime>> downtimeProperty() {
        return downtime.getReadOnlyProperty();
    }

    /** One card for each member, sorted by name. */
    public ReadOnlyObjectProperty<List<Card>> cardsProperty() {
        return cards.getReadOnlyProperty();
    }

    /** The injected faults of local members, as of the last poll. */
    public ReadOnlyObjectProperty<List<InjectedFault>> faultsProperty() {
        return faults.getReadOnlyProperty();
    }

    List<InjectedFault> faults(String member) {
        return faults.get().stream()
                .filter(fault -> fault.member().equals(member))
                .toList();
    }

    /** Whether the current page has the table of members, so that the strip need not list them. */
    public BooleanProperty tableShownProperty() {
        return tableShown;
    }

    /** Whether the app's write probes have raised the Raft index since the previous poll. */
    public BooleanProperty probedProperty() {
        return probed;
    }

    /** Returns the texts whose advice the user of this cluster can follow. */
    public Texts advice(Texts texts) {
        return actions.isLocal() ? texts.variant("local") : texts;
    }

    /** Whether e3fx manages the process of any member, and so can start and stop it. */
    public boolean isLocal() {
        return cards.get().stream().anyMatch(card -> card.process().isPresent());
    }

    /** Whether e3fx does not run the member: its cluster is remote, or another client has added it to a local one. */
    boolean isUnmanaged(ObservedMember member) {
        return actions.process(member.name()).isEmpty() && (!actions.isLocal() || (isLocal() && !actions.isStopped()));
    }

    /** Returns why each impaired local member is impaired. The map is keyed and sorted by member name. */
    public Map<String, KnownCause> knownCauses() {
        Map<String, KnownCause> causes = new TreeMap<>();
        for (Card card : cards.get()) {
            cause(card).ifPresent(cause -> causes.put(card.member().name(), cause));
        }
        return causes;
    }

    /** Notifies the listener of each poll, once the properties show it. A {@link #refresh} is not a poll. */
    public Subscription onPoll(Consumer<MemberPoll> listener) {
        pollListeners.add(listener);
        return () -> pollListeners.remove(listener);
    }

    public void accept(MemberPoll poll) {
        ObservedCluster seen = poll.cluster();
        actions.setResponding(seen.members().stream()
                .filter(member -> member.observedState().isUp())
                .map(ObservedMember::name)
                .collect(Collectors.toSet()));
        show(seen);
        List.copyOf(pollListeners).forEach(listener -> listener.accept(poll));
    }

    private void show(ObservedCluster seen) {
        downtime.set(actions.downtime());
        faults.set(actions.faults().stream().filter(InjectedFault::hasDuration).toList());
        ObservedCluster newest = new ObservedCluster(
                        seen.members().stream()
                                .map(this::withLocalName)
                                .map(member -> actions.isLearner(member.name()) ? member.asLearner() : member)
                                .toList(),
                        seen.failure(),
                        seen.isAnonymous())
                .withPartitioned(faults.get().stream()
                        .filter(InjectedFault::isolates)
                        .map(InjectedFault::member)
                        .collect(Collectors.toSet()));
        cluster.set(newest);
        cards.set(newest.members().stream()
                .map(member -> new Card(
                        member,
                        actions.process(member.name()),
                        actions.failure(member.name()),
                        Stream.of(MembershipChange.WIPE, MembershipChange.REMOVE)
                                .flatMap(change ->
                                        rejection(change, member.name()).map(why -> Map.entry(change, why)).stream())
                                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))))
                .toList());
    }

    /** Refreshes the process states. */
    public void refresh() {
        show(cluster.get());
    }

    /** How a member is shown. A remote leader is marked as such even if only its followers can be reached. */
    MemberAppearance appearance(Card card, Texts texts, Instant now) {
        MemberAppearance own = MemberAppearance.of(card, actions.downtime(), texts, now);
        boolean isReported = cluster.get()
                .reportedLeader()
                .filter(leader -> leader.id().equals(card.member().id()))
                .isPresent();
        // The followers still report a leader whose local process is stopping, has exited or is paused.
        boolean isRemote = card.process().isEmpty() && actions.downtime().isEmpty();
        boolean responds = card.member().observedState().isUp() && card.isProcess(ProcessState.Running.class);
        return isReported && (isRemote || responds) ? own.asLeader(texts) : own;
    }

    boolean canAdd() {
        return isLocal()
                && !actions.isBusy()
                && rejection(MembershipChange.ADD, "").isEmpty();
    }

    Optional<ClusterRejection> rejection(MembershipChange change, String name) {
        List<ObservedMember> members = cluster.get().members();
        List<String> others = members.stream()
                .filter(member -> change.dependsOn(member.isLearner()))
                .map(ObservedMember::name)
                .filter(other -> !other.equals(name) && actions.process(other).isPresent())
                .toList();
        List<String> ready = members.stream()
                .filter(member -> member.observedState().isConnected())
                .map(ObservedMember::name)
                .toList();
        return change.rejection(name, others, ready);
    }

    /**
     * Fills in the name of a local member that has never started. The cluster does not know that name yet, but member
     * commands need it to find the process.
     */
    private ObservedMember withLocalName(ObservedMember member) {
        if (member.observedState() != ObservedMember.ObservedState.UNSTARTED) {
            return member;
        }
        return member.route().peerUrls().stream()
                .flatMap(url -> actions.memberAt(url).stream())
                .findFirst()
                .map(member::named)
                .orElse(member);
    }

    private Optional<KnownCause> cause(Card card) {
        String name = card.member().name();
        if (actions.isStopped()) {
            return Optional.of(KnownCause.CLUSTER_STOPPED);
        }
        return card.process().flatMap(process -> switch (process) {
            case ProcessState.Stopped _ ->
                Optional.of(
                        actions.lastFault(name)
                                        .filter(fault -> fault.command() instanceof ClusterCommand.Kill)
                                        .isPresent()
                                ? KnownCause.KILLED
                                : KnownCause.STOPPED);
            case ProcessState.Failed failed -> Optional.of(failed.isKilled() ? KnownCause.KILLED : KnownCause.FAILED);
            case ProcessState.Paused _ -> Optional.of(KnownCause.PAUSED);
            case ProcessState.Stopping _ -> Optional.of(KnownCause.STOPPING);
            case ProcessState.Starting _
            when !card.member().observedState().isConnected() -> Optional.of(KnownCause.STARTING);
            // Partitions and delays affect only peer traffic, so they do not explain a member that fails to respond to
            // the app.
            case ProcessState.Up _ ->
                faults(name).stream()
                        .filter(_ -> card.member().observedState().isUp())
                        .flatMap(fault -> cause(fault).stream())
                        .min(Comparator.naturalOrder());
        });
    }

    private static Optional<KnownCause> cause(InjectedFault fault) {
        return switch (fault.kind()) {
            case PARTITION -> Optional.of(fault.isolates() ? KnownCause.ISOLATED : KnownCause.PARTITIONED);
            case DELAY -> Optional.of(KnownCause.DELAYED);
            case CLIENT -> Optional.empty();
        };
    }
}
