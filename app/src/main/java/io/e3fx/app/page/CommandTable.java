package io.e3fx.app.page;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** What each command does at one place: the window, or a cluster's page. Confined to the FX thread. */
public final class CommandTable {

    private final Map<AppCommand, Runnable> actions = new HashMap<>();
    private Predicate<AppCommand> isPermitted = _ -> true;

    /** Runs only the commands that pass this check, which tells the user about the others. */
    public void guard(Predicate<AppCommand> check) {
        isPermitted = check;
    }

    /** Sets the action of a command. */
    public CommandTable on(AppCommand command, Runnable action) {
        if (actions.putIfAbsent(command, action) != null) {
            throw new IllegalArgumentException(command.name() + " has an action already");
        }
        return this;
    }

    /** Runs the command's action; false when it has none here. */
    public boolean run(AppCommand command) {
        Runnable action = actions.get(command);
        if (action == null) {
            return false;
        }
        if (isPermitted.test(command)) {
            action.run();
        }
        return true;
    }

    /** The commands with an action here. */
    public Set<AppCommand> commands() {
        return Set.copyOf(actions.keySet());
    }
}
