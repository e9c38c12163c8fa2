package io.e3fx.app.cluster.members;

import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.health.KnownCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands in a local member's menu. */
enum MemberCommand {
    START,
    LEAD,
    STOP,
    KILL,
    PAUSE,
    RESUME,
    ISOLATE,
    SLOW,
    CLIENT_FAULT,
    HEAL,
    LOG,
    PROMOTE,
    WIPE,
    REMOVE;

    private static final List<MemberCommand> IN_ANY_STATE = List.of(LOG, WIPE, REMOVE);

    /** Returns the commands that apply to the member, in menu order. A learner cannot lead, but can be promoted. */
    static List<MemberCommand> possible(MembersViewModel.Card card, boolean hasFault) {
        List<MemberCommand> commands =
                new ArrayList<>(possible(card.process(), card.member().observedState(), hasFault));
        if (card.member().isLearner() && card.isProcess(ProcessState.Running.class)) {
            commands.remove(LEAD);
            commands.add(commands.indexOf(WIPE), PROMOTE);
        }
        return commands;
    }

    /** Returns a voter's commands in the given state, in menu order; none for a remote member. */
    static List<MemberCommand> possible(
            Optional<ProcessState> process, ObservedMember.ObservedState observedState, boolean hasFault) {
        if (process.isEmpty()) {
            return List.of();
        }
        List<MemberCommand> now = switch (process.get()) {
            case ProcessState.Stopped _, ProcessState.Failed _ -> List.of(START);
            case ProcessState.Starting _ -> List.of(STOP, KILL);
            case ProcessState.Running _ ->
                observedState == ObservedMember.ObservedState.FOLLOWER
                        ? List.of(LEAD, STOP, KILL, PAUSE, ISOLATE, SLOW, CLIENT_FAULT, HEAL)
                        : List.of(STOP, KILL, PAUSE, ISOLATE, SLOW, CLIENT_FAULT, HEAL);
            case ProcessState.Paused _ -> List.of(RESUME, STOP, KILL);
            case ProcessState.Stopping _ -> List.of();
        };
        return Stream.concat(now.stream(), IN_ANY_STATE.stream())
                .filter(command -> command != HEAL || hasFault)
                .toList();
    }

    static List<MemberCommand> remedies(KnownCause cause) {
        return switch (cause) {
            case KILLED, STOPPED -> List.of(START);
            case FAILED -> List.of(LOG, START);
            case PAUSED -> List.of(RESUME);
            case ISOLATED, PARTITIONED, DELAYED -> List.of(HEAL);
            case STARTING, STOPPING, CLUSTER_STOPPED -> List.of();
        };
    }
}
