package io.e3fx.app.local;

import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Logs the commands for a local cluster, which pass no page's gate and may have no tab. Confined to the FX thread. */
public final class LocalLog {

    private WriteGate.Log log = (_, _) -> _ -> {};

    public void writeTo(WriteGate.Log clusterLog) {
        log = clusterLog;
    }

    /** Notes that the commands start. The result takes their error, if any. */
    Consumer<Optional<String>> begin(List<ClusterCommand> commands) {
        return begin(commands.stream().map(LocalLog::describe).collect(Collectors.joining(", ")));
    }

    Consumer<Optional<String>> begin(String command) {
        Consumer<ChangeResult> line = log.begin(ChangeKind.LOCAL_COMMAND, command);
        return problem -> line.accept(
                ChangeResult.of(problem.isEmpty() ? ChangeResult.Outcome.APPLIED : ChangeResult.Outcome.FAILED));
    }

    private static String describe(ClusterCommand command) {
        String target = switch (command) {
            case ClusterCommand.Start start -> String.join(" ", start.members());
            case ClusterCommand.Stop stop -> stop.member();
            case ClusterCommand.Kill kill -> kill.member();
            case ClusterCommand.Pause pause -> pause.member();
            case ClusterCommand.Resume resume -> resume.member();
            case ClusterCommand.Lead lead -> lead.member();
            case ClusterCommand.Isolate isolate -> isolate.member();
            case ClusterCommand.Slow slow -> slow.member();
            case ClusterCommand.Heal heal -> heal.member().orElse("");
            case ClusterCommand.Add add -> add.name().orElse("") + (add.isLearner() ? " --learner" : "");
            case ClusterCommand.Promote promote -> promote.member();
            case ClusterCommand.Remove remove -> remove.member();
            case ClusterCommand.Wipe wipe -> wipe.member();
            case ClusterCommand.Inject inject ->
                inject.fault().kind() + " " + inject.member().orElse("");
            default -> "";
        };
        return (command.getClass().getSimpleName() + " " + target.strip()).strip();
    }
}
