package io.e3fx.app.keys.operations;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PagedList;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.UnguardedDeletes;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.plan.DeleteCount;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.keyspace.tree.ShownRevisions;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Confirms a delete, showing the names and the number of the affected keys. */
final class DeleteDialog extends RequestDialog {

    /**
     * What the dialog needs from its page.
     *
     * @param deleted runs after a single key has been deleted
     * @param revision reads the current v3 revision; absent for v2
     * @param mayRejectGuards whether the cluster may be too full to accept a guarded delete
     * @param isOutOfSpace whether the cluster accepts deletes, but rejects the puts that would undo them
     */
    record Actions(
            Runnable deleted,
            DeleteAll deleteAll,
            Retries.Call<OptionalLong> revision,
            BooleanSupplier mayRejectGuards,
            BooleanSupplier isOutOfSpace) {}

    interface DeleteAll {
        /** Runs the confirmed plan as a task, and closes it. */
        void run(Plan plan, boolean isUnguarded);
    }

    /** How often "Delete anyway" repeats its guarded delete for a key that keeps changing. */
    private static final int MAX_RETRIES = 5;

    private final List<KeyNode> nodes;
    private final ShownRevisions shown;
    private final Label newValue = Nodes.paragraph("", "dialog-path");
    private final KeyAccess access;
    private final PageContext context;
    private final Actions actions;
    private final Label message = Nodes.paragraph("", "dialog-sentence");
    private final CheckBox unguarded = new CheckBox();
    private final VBox unguardedOffer;
    private final CheckBox oneTransaction = new CheckBox();
    private final VBox oneTransactionOffer;
    /** The consent to delete v2 keys that the dialog cannot list. */
    private final CheckBox unlisted = new CheckBox();

    private final Latest counting;
    private final Latest comparing;
    private OptionalLong revision = OptionalLong.empty();
    private Plan plan;
    private boolean isCounting;
    private boolean acceptsChanges;

    /** The preview whose files this dialog must release. */
    private Optional<DeletePreview> owned = Optional.empty();

    /**
     * Asks whether to delete the given nodes. Keys are deleted only if still unchanged, also those in a directory.
     */
    DeleteDialog(
            Window owner,
            List<KeyNode> nodes,
            ShownRevisions shown,
            KeyAccess access,
            PageContext context,
            Actions actions) {
        super(owner, Icon.DELETE, context.texts(), name(nodes), nodes.size());
        this.shown = shown;
        this.nodes = nodes;
        this.access = access;
        this.context = context;
        this.actions = actions;
        comparing = new Latest(context.background());
        counting = new Latest(context.background());
        plan = PlanRows.deleting(this.nodes, revision);
        markDestructive();
        writesThrough(context.background().gate(), isOneKey() ? Impact.ONE_KEY : Impact.BULK);

        message.setId("delete-sentence");
        onClosed(counting::cancel);
        onClosed(comparing::cancel);
        onClosed(() -> owned.ifPresent(preview -> context.background().execute(preview::close)));
        Texts texts = context.texts();
        if (isOneKey() || plan.deletesPrefixes()) {
            append(paths(this.nodes.stream().map(KeyNode::path).toList(), texts));
        }
        long modifiedCount = nodes.stream().filter(this::isModifiedKey).count();
        if (modifiedCount > 0 && !isOneKey()) {
            append(message(texts.get("modified.deselected", modifiedCount)));
        }
        unguarded.setId("delete-unguarded");
        unguarded.setText(texts.get("delete.unguarded"));
        unguardedOffer =
                Nodes.column("field", unguarded, Nodes.paragraph(texts.get("delete.unguarded.meaning"), "remark"));
        Nodes.show(unguardedOffer, actions.mayRejectGuards().getAsBoolean());
        // The usual sentence promises what only the guard can keep.
        Label unguardedMessage =
                message(texts.join(texts.get("delete.unguarded.sentence"), texts.get("delete.noSpace")));
        scope().add(unguarded.selectedProperty().subscribe(isSelected -> {
            Nodes.show(message, !isSelected);
            Nodes.show(unguardedMessage, isSelected);
        }));
        unguarded.disableProperty().bind(action().disableProperty());
        oneTransaction.setId("delete-one-transaction");
        oneTransaction.setText(texts.get("delete.oneTransaction"));
        Label cost = Nodes.paragraph("", "remark");
        cost.textProperty()
                .bind(unguarded
                        .selectedProperty()
                        .map(isSelected -> texts.join(
                                texts.get("delete.stalls"), isSelected ? texts.get("delete.unguarded.slow") : "")));
        oneTransactionOffer = Nodes.column("field", oneTransaction, cost);
        Nodes.show(oneTransactionOffer, false);
        unlisted.setId("delete-unlisted");
        Nodes.show(unlisted, false);
        append(message, unguardedMessage, oneTransactionOffer, unguardedOffer, unlisted);
        if (isOneKey() && modifiedCount > 0) {
            offerAnyway(nodes.getFirst().stored());
        } else if (isOneKey()) {
            String condition = texts.get(
                    "delete.key.sentence", Texts.number(nodes.getFirst().modRevision()));
            message.setText(texts.join(condition, undoNote("delete.keys.undoable")));
        } else if (plan.deletesPrefixes()) {
            count();
        } else {
            show(DeletePreview.ofKeys(plan.deletes()), this::describeKeys);
        }
    }

    /** Says which of several open clusters the keys are in. */
    void nameCluster(String title) {
        content().getChildren().addFirst(message(context.texts().get("delete.cluster", title)));
    }

    @Override
    protected void send() {
        if (!isOneKey()) {
            owned = Optional.empty();
            close();
            actions.deleteAll()
                    .run(oneTransaction.isSelected() ? plan.inOneTransaction() : plan, unguarded.isSelected());
            return;
        }
        action().setDisable(true);
        Write removal = plan.deletes().getFirst();
        KeyAccess keys = unguarded.isSelected() ? new UnguardedDeletes(access) : access;
        int retries = acceptsChanges ? MAX_RETRIES : 0;
        context.background()
                .write(
                        ChangeIntent.ofKey(ChangeKind.DELETE, access.locate(removal.key())),
                        () -> delete(keys, removal, retries),
                        this::showResult);
    }

    /** Each attempt is guarded, so that a lost response is resolved as for any other delete. Blocks. */
    private static WriteOutcome delete(KeyAccess keys, Write removal, int retries) {
        WriteOutcome outcome = keys.write(removal);
        if (retries > 0
                && outcome instanceof WriteOutcome.Conflict conflict
                && conflict.current().orElse(null) instanceof KeyEntry current) {
            return delete(keys, current.deleteIfUnchanged(), retries - 1);
        }
        return outcome;
    }

    private void offerAnyway(Stored current) {
        Texts texts = context.texts();
        if (!acceptsChanges) {
            content().getChildren().add(1, newValue);
        }
        acceptsChanges = true;
        newValue.setText(texts.get("delete.newValue", KeyLines.value(current)));
        message.setText(texts.join(texts.get("delete.anyway.sentence"), undoNote("delete.keys.undoable")));
        action().setText(texts.get("delete.anyway"));
        focus(cancelButton());
    }

    /** Says what changed if the start of the value, which is all that fits, looks as before. */
    private void showHiddenChange(Key key, Stored before, Stored current) {
        comparing.cancel();
        boolean looksUnchanged = KeyLines.value(before).equals(KeyLines.value(current));
        if (!looksUnchanged || before.value().equals(current.value())) {
            return;
        }
        Texts texts = context.texts();
        ChangeSummaries.Values.of(key, before.value(), current.value())
                .ifPresent(values -> comparing.run(() -> ChangeText.between(values, texts), newValue::setText));
    }

    private static String name(List<KeyNode> nodes) {
        if (nodes.size() > 1) {
            return nodes.stream().anyMatch(DirectoryNode.class::isInstance) ? "delete.several" : "delete.keys";
        }
        return nodes.getFirst() instanceof DirectoryNode ? "delete.directory" : "delete.key";
    }

    private String undoNote(String usual) {
        return context.texts().get(actions.isOutOfSpace().getAsBoolean() ? "delete.noSpace" : usual);
    }

    private boolean isModifiedKey(KeyNode node) {
        return node instanceof KeyRow && shown.isModified(node);
    }

    private boolean isOneKey() {
        return nodes.size() == 1 && nodes.getFirst() instanceof KeyRow;
    }

    private void count() {
        message.setText(context.texts().get("delete.counting"));
        action().setDisable(true);
        counting.request(actions.revision(), this::countAt, failure -> message.setText(uncounted(failure)));
    }

    private void countAt(OptionalLong current) {
        revision = current;
        plan = PlanRows.deleting(nodes, revision);
        List<Write> deletes = plan.deletes();
        isCounting = true;
        counting.request(
                () -> DeleteCounter.preview(access, deletes, this::showProgress),
                preview -> show(preview, () -> describe(plan.deleteCount().orElseThrow())),
                this::showUncounted);
    }

    private void showUncounted(EtcdException failure) {
        if (Planner.isMissing(failure)) {
            showMessage(context.failureMessages().apply(failure), false);
            return;
        }
        showMessage(uncounted(failure), false);
        if (access.revisions().isEmpty()) {
            offerEverything();
        }
    }

    /** Without a list of its keys, a v2 directory can only be deleted recursively. */
    private void offerEverything() {
        plan = PlanRows.deleting(
                nodes.stream().filter(node -> !isModifiedKey(node)).toList(), revision);
        message.setText(context.texts().join(message.getText(), context.texts().get("delete.everything.sentence")));
        unlisted.setText(context.texts().get("delete.everything"));
        Nodes.show(unlisted, true);
        scope().add(unlisted.selectedProperty().subscribe(isSelected -> action().setDisable(!isSelected)));
    }

    private void offerHiddenKeys(DeletePreview preview, Supplier<String> description) {
        Texts texts = context.texts();
        unlisted.setText(texts.get("delete.hidden"));
        Nodes.show(unlisted, true);
        scope().add(unlisted.selectedProperty().subscribe((_, isSelected) -> {
            plan = isSelected ? preview.planWithHiddenKeys() : preview.planWithout(new BitSet());
            if (isSelected) {
                message.setText(texts.get("delete.hidden.sentence"));
                action().setText(texts.get("delete.hidden.action"));
            } else {
                message.setText(description.get());
            }
        }));
    }

    /** Called on any thread. */
    private void showProgress(ReadProgress progress) {
        context.background().mailbox().post(() -> {
            if (isCounting) {
                message.setText(PlanWarnings.progress(progress, context.texts()));
            }
        });
    }

    private void show(DeletePreview preview, Supplier<String> description) {
        owned = Optional.of(preview);
        List<Key> keys = preview.keys();
        ClearedRows cleared = new ClearedRows();
        if (!keys.isEmpty()) {
            // The preview lists the selected keys first, and then the contents of the directories.
            List<KeyNode> singles =
                    nodes.stream().filter(KeyRow.class::isInstance).toList();
            BitSet modified = new BitSet();
            for (int i = 0; i < singles.size(); i++) {
                modified.set(i, shown.isModified(singles.get(i)));
            }
            cleared.select(modified, false);
            char separator = nodes.getFirst().path().separator();
            IntFunction<String> name = row -> keys.get(row).toString(separator);
            PagedList<KeyCheckList.Line> lines = new PagedList<>(
                    context.background(),
                    keys.size(),
                    i -> new KeyCheckList.Line(
                            name.apply(i),
                            KeyLines.shortened(i, keys.size(), name),
                            modified.get(i) ? KeyLines.modified(singles.get(i), context.texts()) : ""));
            List<Node> parts = content().getChildren();
            parts.add(parts.indexOf(message), new KeyCheckList(lines, cleared, context.texts()));
        }
        Nodes.show(oneTransactionOffer, preview.isLarge());
        scope().add(oneTransaction.selectedProperty().subscribe((_, _) -> message.setText(description.get())));
        scope().add(cleared.subscribe(rows -> {
            plan = preview.planWithout(rows);
            oneTransaction.setDisable(!canBeAtomic());
            oneTransaction.setSelected(oneTransaction.isSelected() && canBeAtomic());
            showMessage(description.get(), !(preview.count() instanceof DeleteCount.PartlyUnreadable));
            if (plan.tally().equals(KeyTally.NONE)) {
                action().setText(context.texts().get("differences.noneSelected"));
                action().setDisable(true);
            }
        }));
        if (preview.count() instanceof DeleteCount.AtLeast || preview.count() instanceof DeleteCount.LostName) {
            offerEverything();
        } else if (preview.hasOnlyDirectories()) {
            offerHiddenKeys(preview, description);
        }
    }

    private String describeKeys() {
        Texts texts = context.texts();
        action().setText(plan.tally().plannedText(texts));
        return texts.join(texts.get("delete.keys.sentence"), atomicity(), undoNote("delete.keys.undoable"));
    }

    private String atomicity() {
        Texts texts = context.texts();
        if (access.revisions().isEmpty()) {
            return plan.deletes().size() > 1 ? texts.get("plan.notAtomic") : "";
        }
        if (!canBeAtomic()) {
            return PlanWarnings.atomicity(plan, texts);
        }
        boolean isBatched = owned.orElseThrow().isLarge() && !oneTransaction.isSelected();
        return texts.get(isBatched ? "delete.batched" : "delete.atomic");
    }

    private boolean canBeAtomic() {
        return plan.deletesPrefixes() && !plan.needsSeveralTransactions();
    }

    private void showMessage(String text, boolean isCounted) {
        isCounting = false;
        message.setText(text);
        action().setDisable(!isCounted);
    }

    private String uncounted(EtcdException failure) {
        return DiskLists.isDiskFailure(failure)
                ? PlanWarnings.failure(failure, context)
                : context.texts()
                        .get("delete.uncounted", context.failureMessages().apply(failure));
    }

    private String describe(DeleteCount count) {
        Texts texts = context.texts();
        return switch (count) {
            case DeleteCount.Exact(int keys, int directories, boolean fitsHistory) -> {
                action().setText(texts.get("delete.directory.counted", keys, directories));
                String counted = directories == 0
                        ? texts.get("delete.directory.keys", keys)
                        : texts.get("delete.directory.subdirectories", keys, directories);
                yield texts.join(
                        texts.get("delete.directory.sentence", keys, counted),
                        atomicity(),
                        fitsHistory ? undoNote("delete.keys.undoable") : texts.get("delete.fillsHistory"));
            }
            case DeleteCount.AtLeast(int seen) -> texts.get("delete.directory.many", seen);
            case DeleteCount.LostName(Key listed) -> texts.get("delete.directory.lostName", access.locate(listed));
            case DeleteCount.PartlyUnreadable(Write.DeletePrefix delete, KeyRange first) ->
                texts.get("delete.unreadable", TreePath.deletedBy(delete), first);
        };
    }

    private void showResult(WriteOutcome result) {
        switch (result) {
            case WriteOutcome.Applied _ -> {
                close();
                actions.deleted().run();
            }
            case WriteOutcome.Conflict conflict
            when conflict.current().orElse(null) instanceof KeyEntry current -> {
                offerAnyway(current);
                showHiddenChange(conflict.key(), nodes.getFirst().stored(), current);
                showError(context.texts().get("delete.conflict"));
            }
            case WriteOutcome.Conflict _ ->
                showError(
                        context.texts().get("problem.notFound", nodes.getFirst().path()));
            case WriteOutcome.Rejected(var failure)
            when failure.is(EtcdException.Reason.NO_SPACE) -> {
                Nodes.show(unguardedOffer, true);
                showError(context.texts().get("delete.full"));
            }
            case WriteOutcome.Rejected notDone ->
                showError(context.failureMessages().apply(notDone.failure()));
            case WriteOutcome.Unknown(var problem) ->
                showError(context.failureMessages().apply(problem));
        }
    }
}
