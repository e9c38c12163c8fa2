package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.changes.UndoViewModel;
import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.editor.DraftTransaction;
import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.editor.EditState.Theirs;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.ui.Background;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;
import java.util.Optional;

/** The steps in which the user of {@link KeysModel} writes. Each tells the judge what the user saw. */
record ModelWrites(ModelTab tab, WritesJudge judge, KeysSetup setup) implements UndoViewModel.Prompts {

    /** Takes a step. Nothing else may have the text. */
    void take(KeysStep step, String text) {
        if (tab.cluster.source().isPast()) {
            return;
        }
        switch (step.kind()) {
            case TYPE ->
                edit(text, () -> {
                    editor().edit();
                    editor().type(Bytes.of(text));
                });
            case MERGE -> editing().ifPresent(editing -> merge(editing, text));
            case SAVE -> editing().ifPresent(editing -> save(editing, step.number() % 2 == 0));
            case SAVE_ALL -> saveAll();
            case DISCARD ->
                editing().ifPresent(editing -> {
                    judge.discarded(editing.draft().text());
                    editor().revert();
                });
            case NEW_KEY -> create(target(step.key()), text);
            case RENAME -> shownKey().ifPresent(key -> rename(key, target(step.otherKey())));
            case DELETE_SHOWN -> shownKey().ifPresent(this::delete);
            case UNDO -> {
                judge.permitUndo();
                tab.cluster.changes().undoOrRedoNext(Direction.UNDO, this);
            }
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    /** A v2 connection cannot start at a key. */
    private TreePath target(String key) {
        return setup.isV2() && key.equals(setup.top()) ? setup.path(key + "/a") : setup.inTop(key);
    }

    private EditorViewModel editor() {
        return tab.cluster.editor();
    }

    private EditState state() {
        return editor().stateProperty().get();
    }

    private Background background() {
        return tab.cluster.context().background();
    }

    private Optional<EditState.Editing> editing() {
        return state() instanceof EditState.Editing editing ? Optional.of(editing) : Optional.empty();
    }

    private Optional<KeyNode> shownKey() {
        return state().latest().filter(KeyRow.class::isInstance);
    }

    private static String name(TreePath path) {
        return path.bytes().text();
    }

    private static String value(KeyNode node) {
        return node.value().orElse(Bytes.EMPTY).text();
    }

    /** The editor may reject the text, but then it does not show it. */
    private void edit(String text, Runnable replace) {
        Optional<Bytes> before = state().typed();
        replace.run();
        if (state().typed().equals(Optional.of(Bytes.of(text)))) {
            before.ifPresent(replaced -> judge.discarded(replaced.text()));
            judge.typed(text);
        }
    }

    private void merge(EditState.Editing editing, String text) {
        if (editing.theirs() instanceof Theirs.Changed(KeyNode theirs)) {
            edit(text, () -> editor().useMerged(Bytes.of(text), theirs));
        }
    }

    private void save(EditState.Editing editing, boolean overwrites) {
        String key = name(editing.base().path());
        String text = editing.draft().text();
        if (editing.theirs() instanceof Theirs.Removed) {
            judge.permit(key, "", text);
            editor().recreate();
        } else if (overwrites && editing.theirs() instanceof Theirs.Changed(KeyNode theirs)) {
            judge.permit(key, value(theirs), text);
            editor().overwrite();
        } else {
            judge.permit(key, value(editing.base()), text);
            editor().save();
        }
    }

    private void saveAll() {
        if (!setup.isV2() && !tab.drafts().isEmpty()) {
            for (Draft draft : tab.drafts()) {
                judge.permit(
                        name(draft.key()), value(draft.base()), draft.text().text());
            }
            new DraftTransaction(editor(), background()).send(tab.cluster.access(), _ -> {});
        }
    }

    private void create(TreePath path, String text) {
        judge.permit(name(path), "", text);
        write(path, Write.create(path.key(), Bytes.of(text), Ttl.NONE), () -> tab.keys.reveal(path));
    }

    private void delete(KeyNode key) {
        judge.permit(name(key.path()), value(key), "");
        write(key.path(), new Write.Delete(key.path().key(), Guard.modRevision(key.modRevision())), () -> {});
    }

    private void write(TreePath path, Write write, Runnable applied) {
        background()
                .write(
                        ChangeIntent.ofKey(ChangeKind.WRITE, path),
                        () -> tab.cluster.access().write(write),
                        outcome -> {
                            if (outcome instanceof WriteOutcome.Applied && tab.isOpen()) {
                                applied.run();
                            }
                        });
    }

    /** The user confirms a preview only if it has the version that the editor showed. */
    private void rename(KeyNode key, TreePath target) {
        TreePath source = setup.isV2() ? key.path() : key.path().asOwnKey();
        Transfer transfer = Transfer.to(Plan.Kind.MOVE, source, target);
        if (source.key().equals(target.key())
                || transfer.validate(tab.cluster::isDirectory).isPresent()) {
            return;
        }
        TreePlanner planner = new TreePlanner(
                tab.cluster.access(), OperationLimits.defaults(), background().scheduler());
        tab.startTask(
                () -> {
                    Plan plan = planner.plan(transfer);
                    boolean isAsShown = tab.cluster
                            .access()
                            .get(source.key())
                            .filter(now -> now.modRevision() == key.modRevision())
                            .isPresent();
                    if (!isAsShown) {
                        plan.close();
                    }
                    return Optional.of(plan).filter(_ -> isAsShown);
                },
                plan -> move(plan, key, target));
    }

    private void move(Plan plan, KeyNode key, TreePath target) {
        judge.permit(name(key.path()), value(key), "");
        judge.permit(name(target), WritesJudge.ANY, value(key));
        TaskLabel label = new TaskLabel(TaskLabel.Activity.MOVE, key.path().toString());
        JournaledKeys keys = tab.cluster.access().asOneEntry(label);
        Job job = monitor -> {
            try (plan) {
                Destination destination = TreePlanner.destination(keys.withRetries(monitor::isCancelled));
                return new PlanRun(
                                destination,
                                plan,
                                OperationLimits.defaults(),
                                background().scheduler())
                        .run(monitor);
            }
        };
        var _ = tab.cluster
                .tasks()
                .start(label, job, report -> ChangeResult.of(label, report, keys.written()), report -> {
                    if (report.isAllDone() && tab.isOpen()) {
                        follow(key.path(), tab.cluster.rowOf(target.key()));
                    }
                });
    }

    private void follow(TreePath from, TreePath to) {
        if (editor().draftKeys().contains(from)) {
            editor().moveDraft(from, to, () -> tab.cluster.replaceShown(to));
        } else {
            tab.cluster.replaceShown(to);
        }
    }

    @Override
    public void confirmLostBytes(List<TreePath> keys, Runnable proceed) {
        throw new AssertionError("all values are text: " + keys);
    }

    @Override
    public void showResult(Direction direction, JournalEntry entry, TaskReport report) {}

    @Override
    public void showBusy() {}

    @Override
    public void showNothingToDo(Direction direction) {}
}
