package io.e3fx.app.members;

import io.e3fx.app.session.ClusterView;
import io.e3fx.app.session.MemberView;
import io.e3fx.launcher.cluster.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The members as they were seen last, with what can be done to them. Confined to the FX thread. */
public final class MembersViewModel {

    /**
     * One member's card.
     *
     * @param process what its process does, for members on this machine
     * @param failure why that has ended by itself or could not be started, and its log
     */
    public record Card(MemberView member, Optional<ProcessState> process, Optional<String> failure) {

        /** Whether its process on this machine does this. */
        public boolean isProcess(Class<? extends ProcessState> state) {
            return process.filter(state::isInstance).isPresent();
        }

        /** Whether it is on its way up: started here, but not yet answering. */
        public boolean isStarting() {
            return !member.standing().isUp() && isProcess(ProcessState.Starting.class);
        }
    }

    private final MemberActions actions;
    private final ReadOnlyObjectWrapper<ClusterView> cluster = new ReadOnlyObjectWrapper<>(ClusterView.NOTHING);
    private final ReadOnlyObjectWrapper<List<Card>> cards = new ReadOnlyObjectWrapper<>(List.of());

    private final ReadOnlyObjectWrapper<List<InjectedFault>> faults = new ReadOnlyObjectWrapper<>(List.of());

    /** Members on which these actions are possible. */
    public MembersViewModel(MemberActions actions) {
        this.actions = actions;
    }

    public MemberActions actions() {
        return actions;
    }

    /** The last round of questions. */
    public ReadOnlyObjectProperty<ClusterView> clusterProperty() {
        return cluster.getReadOnlyProperty();
    }

    /** One card for each member, by name. */
    public ReadOnlyObjectProperty<List<Card>> cardsProperty() {
        return cards.getReadOnlyProperty();
    }

    /** The injected faults of local members, as of the last poll. */
    public ReadOnlyObjectProperty<List<InjectedFault>> faultsProperty() {
        return faults.getReadOnlyProperty();
    }

    /** Whether any member is on this machine, so that it can be started and stopped. */
    public boolean isLocal() {
        return cards.get().stream().anyMatch(card -> card.process().isPresent());
    }

    /** Takes the newest round of questions. */
    public void accept(List<ClusterView> views) {
        faults.set(actions.faults());
        ClusterView newest = views.getLast()
                .withPartitioned(faults.get().stream()
                        .filter(InjectedFault::isolates)
                        .map(InjectedFault::member)
                        .collect(Collectors.toSet()));
        cluster.set(newest);
        cards.set(newest.members().stream()
                .map(member -> new Card(member, actions.process(member.name()), actions.failure(member.name())))
                .toList());
    }

    /** Looks at the processes again. */
    public void refresh() {
        accept(List.of(cluster.get()));
    }
}
