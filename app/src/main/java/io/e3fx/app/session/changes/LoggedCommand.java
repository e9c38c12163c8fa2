package io.e3fx.app.session.changes;

/**
 * A command for a local cluster as its log stores it, so that it can be shown in any language.
 *
 * @param members their names; empty if the command names none
 */
public record LoggedCommand(Action action, String members) {

    /** The names are stored, so they must not change. */
    public enum Action {
        START,
        STOP,
        KILL,
        PAUSE,
        RESUME,
        LEAD,
        ISOLATE,
        SLOW,
        HEAL,
        PROMOTE,
        REMOVE,
        WIPE,
        ADD,
        ADD_LEARNER,
        RESET,
        DOWN
    }
}
