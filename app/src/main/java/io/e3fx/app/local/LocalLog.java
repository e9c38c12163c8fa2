package io.e3fx.app.local;

import io.e3fx.app.cluster.members.CommandNames;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Logs the commands for a local cluster, which pass no page's gate and may have no tab. Confined to the FX thread. */
public final class LocalLog {

    private final CommandNames names;
    private final WriteGate gate = new WriteGate();

    LocalLog(Texts texts) {
        names = new CommandNames(texts);
    }

    public void writeTo(WriteGate.Log clusterLog) {
        gate.setLog(clusterLog);
    }

    /**
     * Notes that the commands start. The result takes their error, if any.
     *
     * @param done the commands that have completed by then
     */
    Consumer<Optional<String>> begin(List<ClusterCommand> commands, List<ClusterCommand> done) {
        Consumer<ChangeResult> line = line(describe(commands));
        return problem -> {
            var outcome = problem.isEmpty() ? ChangeResult.Outcome.APPLIED : ChangeResult.Outcome.PARTIAL;
            ChangeResult result = done.isEmpty() ? result(problem) : ChangeResult.of(outcome);
            List<ClusterCommand> named = done.isEmpty() ? commands : done;
            line.accept(result.naming(describe(named), CommandNames.logged(named)));
        };
    }

    /** Notes that a change of the whole cluster starts. The result takes its error, if any. */
    Consumer<Optional<String>> begin(String change) {
        Consumer<ChangeResult> line = line(change);
        return problem -> line.accept(result(problem));
    }

    /** If there is nothing to do, there is no line. */
    private Consumer<ChangeResult> line(String subject) {
        return subject.isEmpty() ? _ -> {} : gate.log(ChangeKind.LOCAL_COMMAND, subject);
    }

    private static ChangeResult result(Optional<String> problem) {
        return ChangeResult.of(problem.isEmpty() ? ChangeResult.Outcome.APPLIED : ChangeResult.Outcome.FAILED);
    }

    private String describe(List<ClusterCommand> commands) {
        return commands.stream().map(names::of).collect(Collectors.joining("; "));
    }
}
