package io.e3fx.app.cluster.members;

import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Why a local member is impaired, as known from its process and its injected faults. */
public enum KnownCause {
    KILLED,
    STOPPED,
    FAILED,
    PAUSED,
    ISOLATED,
    /** Only some links, or one direction, are cut. */
    PARTITIONED,
    DELAYED,
    STARTING,
    STOPPING,
    CLUSTER_STOPPED;

    static Optional<KnownCause> of(MembersViewModel.Card card, List<InjectedFault> faults, MemberActions actions) {
        String name = card.member().name();
        if (actions.isStopped()) {
            return Optional.of(CLUSTER_STOPPED);
        }
        return card.process().flatMap(process -> switch (process) {
            case ProcessState.Stopped _ ->
                Optional.of(
                        actions.lastFault(name)
                                        .filter(fault -> fault.command() instanceof ClusterCommand.Kill)
                                        .isPresent()
                                ? KILLED
                                : STOPPED);
            case ProcessState.Failed failed -> Optional.of(failed.isKilled() ? KILLED : FAILED);
            case ProcessState.Paused _ -> Optional.of(PAUSED);
            case ProcessState.Stopping _ -> Optional.of(STOPPING);
            case ProcessState.Starting _ when !card.member().observedState().isConnected() -> Optional.of(STARTING);
            // Injected faults affect only peer traffic, so they are no cause if the member does not respond to the app.
            case ProcessState.Up _ ->
                faults.stream()
                        .filter(fault -> fault.member().equals(name)
                                && card.member().observedState().isUp())
                        .map(KnownCause::of)
                        .min(Comparator.naturalOrder());
        });
    }

    private static KnownCause of(InjectedFault fault) {
        return switch (fault.kind()) {
            case PARTITION -> fault.isolates() ? ISOLATED : PARTITIONED;
            case DELAY -> DELAYED;
        };
    }

    List<MemberCommand> remedies() {
        return switch (this) {
            case KILLED, STOPPED -> List.of(MemberCommand.START);
            case FAILED -> List.of(MemberCommand.LOG, MemberCommand.START);
            case PAUSED -> List.of(MemberCommand.RESUME);
            case ISOLATED, PARTITIONED, DELAYED -> List.of(MemberCommand.HEAL);
            case STARTING, STOPPING, CLUSTER_STOPPED -> List.of();
        };
    }
}
