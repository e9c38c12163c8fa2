package io.e3fx.app.keys.operations;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import java.util.List;
import java.util.OptionalLong;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Confirms a delete, showing the names and the number of the affected keys. */
final class DeleteDialog extends RequestDialog {

    /** Callbacks to the page. */
    interface Actions {
        /** Called after a single key has been deleted. */
        void deleted(KeyNode key);

        /** The current v3 revision; absent for v2. Blocks. */
        OptionalLong revision() throws EtcdException, InterruptedException;

        /** Deletes the nodes as a task. Keys written to a directory after the given revision are kept. */
        void deleteAll(List<KeyNode> nodes, OptionalLong revision, KeyTally counted);
    }

    /** The result of counting the contents of the directories. */
    private sealed interface Counted {
        record Exact(int keys, int directories, boolean isUndoable) implements Counted {}

        record AtLeast(int nodes) implements Counted {}

        record Failed(String message) implements Counted {}
    }

    private static final int MAX_LISTED = 6;

    private final List<KeyNode> nodes;
    private final KeyAccess access;
    private final PageContext context;
    private final Actions actions;
    private final Label message = Nodes.paragraph("", "dialog-sentence");
    private final Latest counting;
    private OptionalLong revision = OptionalLong.empty();
    private KeyTally tally;

    /** Asks whether to delete the given keys, if still unchanged, and the given directories recursively. */
    DeleteDialog(Window owner, List<KeyNode> nodes, KeyAccess access, PageContext context, Actions actions) {
        super(
                owner,
                Icon.DELETE,
                context.texts().get(name(nodes, "title"), nodes.size()),
                context.texts().get(name(nodes, "action"), nodes.size()),
                context.texts().get("cancel"));
        this.nodes = List.copyOf(nodes);
        this.access = access;
        this.context = context;
        this.actions = actions;
        counting = new Latest(context.background());
        tally = Plan.deleting(nodes, revision).tally();
        markDestructive();
        nodes.stream().limit(MAX_LISTED).map(node -> node.key().toString()).forEach(this::addPath);
        if (nodes.size() > MAX_LISTED) {
            addPath("\u2026");
        }
        message.setId("delete-sentence");
        content().getChildren().add(message);
        onClosed(counting::cancel);
        if (nodes.stream().anyMatch(KeyNode::isDirectory)) {
            count();
        } else if (isOneKey()) {
            message.setText(context.texts()
                    .get("delete.key.sentence", Texts.number(nodes.getFirst().modRevision())));
        } else {
            message.setText(context.texts().get("delete.keys.sentence"));
        }
    }

    @Override
    protected void send() {
        if (!isOneKey()) {
            close();
            actions.deleteAll(nodes, revision, tally);
            return;
        }
        action().setDisable(true);
        KeyNode key = nodes.getFirst();
        Write removal = new Write.Delete(key.key(), Guard.modRevision(key.modRevision()));
        context.background().run(() -> access.write(removal), this::showResult);
    }

    private static String name(List<KeyNode> nodes, String part) {
        if (nodes.size() > 1) {
            return (nodes.stream().anyMatch(KeyNode::isDirectory) ? "delete.several." : "delete.keys.") + part;
        }
        return (nodes.getFirst().isDirectory() ? "delete.directory." : "delete.key.") + part;
    }

    private boolean isOneKey() {
        return nodes.size() == 1 && !nodes.getFirst().isDirectory();
    }

    private void addPath(String path) {
        Label label = Nodes.label(path, "dialog-path");
        label.setWrapText(true);
        content().getChildren().add(label);
    }

    private void count() {
        message.setText(context.texts().get("delete.counting"));
        action().setDisable(true);
        counting.request(actions::revision, this::countAt, failure -> {
            message.setText(uncounted(failure));
            fit();
        });
    }

    private void countAt(OptionalLong current) {
        revision = current;
        counting.request(
                () -> counted(current.orElse(Long.MAX_VALUE)),
                this::showCount,
                failure -> showCount(new Counted.Failed(
                        Planner.isMissing(failure) ? context.failureMessages().apply(failure) : uncounted(failure))));
    }

    private void showCount(Counted counted) {
        if (counted instanceof Counted.Exact whole && whole.keys() > 0) {
            tally = KeyTally.of(Effect.DELETE, whole.keys());
        }
        message.setText(describe(counted));
        action().setDisable(counted instanceof Counted.Failed && revision.isPresent());
        fit();
    }

    private String uncounted(EtcdException problem) {
        return context.texts().get("delete.uncounted", context.failureMessages().apply(problem));
    }

    private Counted counted(long maxRevision) throws EtcdException, InterruptedException {
        int keys = 0;
        int directories = 0;
        boolean isUndoable = true;
        for (KeyNode node : nodes) {
            if (!node.isDirectory()) {
                keys++;
                continue;
            }
            switch (DirectoryCount.of(access, node.key(), maxRevision)) {
                case DirectoryCount.Exact exact -> {
                    keys += exact.keys();
                    directories += exact.subdirectories();
                    isUndoable &= exact.isUndoable();
                }
                case DirectoryCount.AtLeast(int entries) -> {
                    return new Counted.AtLeast(keys + directories + entries);
                }
                case DirectoryCount.PartlyUnreadable(KeyRange first) -> {
                    return new Counted.Failed(context.texts().get("delete.unreadable", node.key(), first));
                }
            }
        }
        return new Counted.Exact(keys, directories, isUndoable);
    }

    private String describe(Counted counted) {
        Texts texts = context.texts();
        return switch (counted) {
            case Counted.Exact(int keys, int directories, boolean isUndoable) -> {
                action().setText(texts.get("delete.directory.counted", keys, directories));
                // A directory that is too large to undo is also too large to delete key by key.
                boolean isAllOrNothing = revision.isPresent() && !isUndoable;
                yield texts.join(
                        texts.get(
                                isAllOrNothing ? "delete.directory.large" : "delete.directory.sentence",
                                keys,
                                directories),
                        texts.get(isUndoable ? "delete.undoable" : "delete.final"));
            }
            case Counted.AtLeast(int seen) ->
                texts.join(texts.get("delete.directory.many", seen), texts.get("delete.final"));
            case Counted.Failed(String reason) -> reason;
        };
    }

    private void showResult(WriteOutcome result) {
        switch (result) {
            case WriteOutcome.Applied _ -> {
                close();
                actions.deleted(nodes.getFirst());
            }
            case WriteOutcome.Conflict conflict ->
                showError(
                        conflict.current().isPresent()
                                ? context.texts().get("delete.conflict")
                                : context.texts().get("problem.100", conflict.key()));
            case WriteOutcome.Rejected notDone ->
                showError(context.failureMessages().apply(notDone.failure()));
            case WriteOutcome.Unknown _ -> showError(context.texts().get("problem.unknown"));
        }
    }
}
