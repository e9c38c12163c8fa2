package io.e3fx.app.page;

import io.e3fx.app.session.changes.LoggedCommand;
import io.e3fx.app.ui.Texts;
import java.util.List;
import java.util.stream.Collectors;

/** Words the commands for a local cluster as their menus do, with the member. Immutable. */
public record CommandTexts(Texts texts) {

    public String of(List<LoggedCommand> commands) {
        return commands.stream().map(this::of).collect(Collectors.joining("; "));
    }

    public String of(LoggedCommand command) {
        String name = texts.get(labelKey(command.action())).replace("…", "");
        boolean mayNameNoMember = command.action() != LoggedCommand.Action.HEAL;
        return command.members().isEmpty() && mayNameNoMember ? name : at(command.members(), name);
    }

    /** Puts the members before the name of a command. Without members, it is for all of them. */
    public String at(String members, String name) {
        return texts.get(
                "production.memberCommand", members.isEmpty() ? texts.get("clientFault.allMembers") : members, name);
    }

    private static String labelKey(LoggedCommand.Action action) {
        return switch (action) {
            case START, STOP, KILL, PAUSE, RESUME, LEAD, ISOLATE, SLOW, HEAL, PROMOTE, REMOVE, WIPE ->
                "member." + action;
            case ADD -> "addMember.action";
            case ADD_LEARNER -> "addMember.logged.learner";
            case RESET -> "localLog.reset";
            case DOWN -> "menu.stopLocal";
        };
    }
}
