package io.e3fx.app.operations;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.MutationTask;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Mutation.Group;
import io.e3fx.launcher.client.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Deletes keys if they are unchanged since they were shown, and directories with their contents. */
public final class DeletionRun implements Job {

    private final KeyAccess keys;
    private final List<KeyNode> nodes;
    private final OptionalLong revision;
    private final OperationLimits limits;

    /** Deletes the keys if they are unchanged, and the directories unconditionally. */
    public DeletionRun(KeyAccess keys, List<KeyNode> nodes, OperationLimits limits) {
        this(keys, nodes, OptionalLong.empty(), limits);
    }

    /** Keeps and reports any key that was written to one of the directories after the previewed v3 revision. */
    public DeletionRun(KeyAccess keys, List<KeyNode> nodes, OptionalLong revision, OperationLimits limits) {
        this.revision = revision;
        this.keys = keys;
        this.nodes = List.copyOf(nodes);
        this.limits = limits;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        MutationTask task = new MutationTask(keys, monitor, limits.requestsInFlight());
        List<KeyNode> modified = delete(nodes, task);
        var _ = delete(
                modified.stream()
                        .flatMap(directory -> unchangedKeys(directory, task).stream())
                        .toList(),
                task);
        return task.report();
    }

    /** Returns the directories that were not deleted because their contents have changed. */
    private List<KeyNode> delete(List<KeyNode> deleted, MutationTask task) {
        List<KeyNode> modified = new ArrayList<>();
        List<Group> groups = deleted.stream()
                .map(node -> Group.of(
                        node.isDirectory()
                                ? new Write.DeleteTree(node.key(), revision)
                                : new Write.DeleteIf(node.key(), Condition.prevIndex(node.modRevision()))))
                .toList();
        task.apply(groups, DirectoryCount.keyCounts(keys, deleted, task::isOver), failed -> {
            KeyNode node = deleted.get(failed.groupIndex());
            if (node.isDirectory() && revision.isPresent() && failed.result() instanceof WriteResult.Conflict) {
                modified.add(node);
            } else {
                task.fail(MutationTask.failure(failed, Optional.empty()));
            }
        });
        return modified;
    }

    /** Returns the unchanged keys of a modified directory, if it fits in a plan. Reports changed keys as failures. */
    private List<KeyNode> unchangedKeys(KeyNode directory, MutationTask task) {
        Key path = directory.key();
        List<KeyNode> unchanged = new ArrayList<>();
        switch (new SubtreeReader(keys, limits.planned()).read(path, task::isOver, _ -> {})) {
            case SubtreeReader.Result.Read(Subtree now)
            when now.keyCount() > 0 -> {
                task.drop();
                now.nodes().stream().filter(node -> !node.isDirectory()).forEach(key -> {
                    if (key.modRevision() <= revision.orElseThrow()) {
                        unchanged.add(key);
                    } else {
                        task.skip(changed(key));
                    }
                });
            }
            case SubtreeReader.Result.Read _, SubtreeReader.Result.TooLarge _ -> task.fail(changed(directory));
            case SubtreeReader.Result.Missing _ ->
                task.fail(new TaskFailure.Changed(path, Optional.empty(), Optional.empty()));
            case SubtreeReader.Result.Failed(var problem) -> task.fail(new TaskFailure.Failed(path, problem));
            case SubtreeReader.Result.Cancelled _ -> {}
        }
        return unchanged;
    }

    private static TaskFailure changed(KeyNode node) {
        return new TaskFailure.Changed(node.key(), Optional.empty(), Optional.of(node));
    }
}
