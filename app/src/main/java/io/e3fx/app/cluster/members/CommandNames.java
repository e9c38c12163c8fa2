package io.e3fx.app.cluster.members;

import io.e3fx.app.page.CommandTexts;
import io.e3fx.app.session.changes.LoggedCommand;
import io.e3fx.app.session.changes.LoggedCommand.Action;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.util.List;
import java.util.Optional;

/** Names a command for a local cluster as its menu does, with the member. Immutable. */
public record CommandNames(Texts texts) {

    public String of(ClusterCommand command) {
        CommandTexts words = new CommandTexts(texts);
        if (command instanceof ClusterCommand.Inject inject) {
            return words.at(inject.member().orElse(""), fault(inject.fault()));
        }
        return words.of(logged(command).orElseThrow());
    }

    /** Returns the commands for the log, or none if one is a client fault, which is logged only as text. */
    public static List<LoggedCommand> logged(List<ClusterCommand> commands) {
        List<LoggedCommand> logged =
                commands.stream().flatMap(command -> logged(command).stream()).toList();
        return logged.size() == commands.size() ? logged : List.of();
    }

    private static Optional<LoggedCommand> logged(ClusterCommand command) {
        return switch (command) {
            case ClusterCommand.Start start -> of(Action.START, String.join(", ", start.members()));
            case ClusterCommand.StartAfter start -> of(Action.START, start.member());
            case ClusterCommand.Stop stop -> of(Action.STOP, stop.member());
            case ClusterCommand.Kill kill -> of(Action.KILL, kill.member());
            case ClusterCommand.Pause pause -> of(Action.PAUSE, pause.member());
            case ClusterCommand.Resume resume -> of(Action.RESUME, resume.member());
            case ClusterCommand.Lead lead -> of(Action.LEAD, lead.member());
            case ClusterCommand.Isolate isolate -> of(Action.ISOLATE, isolate.member());
            case ClusterCommand.Slow slow -> of(Action.SLOW, slow.member());
            case ClusterCommand.Promote promote -> of(Action.PROMOTE, promote.member());
            case ClusterCommand.Remove remove -> of(Action.REMOVE, remove.member());
            case ClusterCommand.Wipe wipe -> of(Action.WIPE, wipe.member());
            case ClusterCommand.Heal heal -> of(Action.HEAL, heal.member().orElse(""));
            case ClusterCommand.Add add ->
                of(add.isLearner() ? Action.ADD_LEARNER : Action.ADD, add.name().orElse(""));
            case ClusterCommand.Reset _ -> of(Action.RESET, "");
            case ClusterCommand.Down _ -> of(Action.DOWN, "");
            case ClusterCommand.Inject _ -> Optional.empty();
        };
    }

    private static Optional<LoggedCommand> of(Action action, String members) {
        return Optional.of(new LoggedCommand(action, members));
    }

    private String fault(ClientFault fault) {
        String name = InjectedFault.name(fault, texts);
        return fault.lease().isEmpty() ? name : name + " (" + texts.get("clientFault.oneLease", fault.lease()) + ")";
    }
}
