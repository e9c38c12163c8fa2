package io.e3fx.app.members;

import io.e3fx.app.session.MemberView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be done to one member on this machine, as with the command line. */
enum MemberCommand {
    START,
    LEAD,
    STOP,
    KILL,
    PAUSE,
    RESUME,
    ISOLATE,
    SLOW,
    HEAL,
    LOG,
    WIPE,
    REMOVE;

    private static final List<MemberCommand> ALWAYS = List.of(LOG, WIPE, REMOVE);

    /**
     * What makes sense now, in the order of the menu; nothing for a member that is somewhere else.
     *
     * @param process what its process does
     */
    static List<MemberCommand> possible(Optional<ProcessState> process, MemberView.Standing standing) {
        if (process.isEmpty()) {
            return List.of();
        }
        List<MemberCommand> now = switch (process.get()) {
            case STOPPED, FAILED -> List.of(START);
            case STARTING -> List.of(STOP, KILL);
            case RUNNING ->
                standing == MemberView.Standing.FOLLOWER
                        ? List.of(LEAD, STOP, KILL, PAUSE, ISOLATE, SLOW, HEAL)
                        : List.of(STOP, KILL, PAUSE, ISOLATE, SLOW, HEAL);
            case PAUSED -> List.of(RESUME, STOP, KILL);
            case STOPPING -> List.of();
        };
        return Stream.concat(now.stream(), ALWAYS.stream()).toList();
    }
}
