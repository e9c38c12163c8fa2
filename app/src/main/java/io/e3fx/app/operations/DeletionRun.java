package io.e3fx.app.operations;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Write;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Removes several keys while they are what was shown, and directories with all below them. */
public final class DeletionRun implements Job {

    private final KeyAccess keys;
    private final List<KeyNode> nodes;
    private final OptionalLong revision;
    private final OperationLimits limits;

    /** Deletes keys as they were read, and directories with whatever they contain. */
    public DeletionRun(KeyAccess keys, List<KeyNode> nodes, OperationLimits limits) {
        this(keys, nodes, OptionalLong.empty(), limits);
    }

    /** The same, but keys in the directories that were written after the previewed v3 revision are kept and reported. */
    public DeletionRun(KeyAccess keys, List<KeyNode> nodes, OptionalLong revision, OperationLimits limits) {
        this.revision = revision;
        this.keys = keys;
        this.nodes = List.copyOf(nodes);
        this.limits = limits;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        TaskSteps steps = new TaskSteps(monitor, nodes.size());
        steps.each(nodes, limits.requestsInFlight(), node -> remove(node, steps));
        return steps.report();
    }

    private void remove(KeyNode node, TaskSteps steps) {
        WriteResult result = keys.write(
                node.isDirectory()
                        ? new Write.DeleteTree(node.key(), revision)
                        : new Write.DeleteIf(node.key(), Condition.prevIndex(node.modifiedIndex())));
        if (result instanceof WriteResult.Done) {
            steps.done();
        } else if (result instanceof WriteResult.Conflict && node.isDirectory()) {
            removeUnchanged(node, steps);
        } else {
            steps.left(TaskSteps.trouble(keys, node.key(), Optional.empty(), result));
        }
    }

    /** Deletes the previewed keys of a modified directory one by one, if they are few enough for a plan. */
    private void removeUnchanged(KeyNode directory, TaskSteps steps) {
        Key path = directory.key();
        switch (new SubtreeReader(keys, limits.planned()).read(path, steps::isOver, _ -> {})) {
            case SubtreeReader.Result.Read(Subtree now)
            when now.keyCount() > 0 ->
                removeUnchanged(
                        now.nodes().stream().filter(node -> !node.isDirectory()).toList(), steps);
            case SubtreeReader.Result.Read _, SubtreeReader.Result.TooLarge _ -> steps.left(changed(directory));
            case SubtreeReader.Result.Missing _ ->
                steps.left(new TaskFailure.Changed(path, Optional.empty(), Optional.empty()));
            case SubtreeReader.Result.Failed(var problem) -> steps.left(new TaskFailure.Failed(path, problem));
            case SubtreeReader.Result.Cancelled _ -> {}
        }
    }

    private void removeUnchanged(List<KeyNode> current, TaskSteps steps) {
        steps.split(current.size());
        for (KeyNode key : current) {
            if (steps.isOver()) {
                return;
            }
            if (key.modifiedIndex() <= revision.orElseThrow()) {
                remove(key, steps);
            } else {
                steps.left(changed(key));
            }
        }
    }

    private static TaskFailure changed(KeyNode node) {
        return new TaskFailure.Changed(node.key(), Optional.empty(), Optional.of(node));
    }
}
