package io.e3fx.app.operations;

import io.e3fx.app.changes.KeyTally;
import io.e3fx.app.changes.KeyTally.Effect;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.RequestDialog;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.Result;
import io.e3fx.app.session.WriteResult;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import io.e3fx.launcher.client.Write;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Confirms a delete, showing the names and the number of the affected keys. */
final class DeleteDialog extends RequestDialog {

    /** Callbacks to the page. */
    interface Actions {
        /** Called after a single key has been deleted. */
        void deleted(KeyNode key);

        /** The current v3 revision; absent for v2. Blocks. */
        Result<OptionalLong> revision() throws InterruptedException;

        /** Deletes the nodes as a task. Keys written to a directory after the given revision are kept. */
        void deleteAll(List<KeyNode> nodes, OptionalLong revision, KeyTally counted);
    }

    /** The result of counting the contents of the directories. */
    private sealed interface Counted {
        record Whole(int keys, int directories, boolean isUndoable) implements Counted {}

        record Many(int nodes) implements Counted {}

        record Not(String sentence) implements Counted {}
    }

    private static final int NAMED = 6;

    private final List<KeyNode> nodes;
    private final KeyAccess access;
    private final PageContext context;
    private final Actions actions;
    private final Label sentence = Nodes.paragraph("", "dialog-sentence");
    private final AtomicBoolean isClosed = new AtomicBoolean();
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
        tally = nodes.stream()
                .map(node -> KeyTally.of(node.isDirectory() ? Effect.DELETE_TREE : Effect.DELETE, 1))
                .reduce(KeyTally.NONE, KeyTally::and);
        markDestructive();
        nodes.stream().limit(NAMED).map(node -> node.key().toString()).forEach(this::addPath);
        if (nodes.size() > NAMED) {
            addPath("\u2026");
        }
        sentence.setId("delete-sentence");
        content().getChildren().add(sentence);
        onClosed(() -> isClosed.set(true));
        if (nodes.stream().anyMatch(KeyNode::isDirectory)) {
            count();
        } else if (isOneKey()) {
            sentence.setText(context.texts()
                    .get("delete.key.sentence", Texts.number(nodes.getFirst().modRevision())));
        } else {
            sentence.setText(context.texts().get("delete.keys.sentence"));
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
        Write removal = new Write.DeleteIf(key.key(), Condition.prevIndex(key.modRevision()));
        context.background().run(() -> access.write(removal), this::answered);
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
        sentence.setText(context.texts().get("delete.counting"));
        action().setDisable(true);
        var _ = context.background().runInterruptibly(actions::revision, this::countAt);
    }

    private void countAt(Result<OptionalLong> result) {
        switch (result) {
            case Result.Done(OptionalLong current) -> {
                revision = current;
                long maxRevision = current.orElse(Long.MAX_VALUE);
                context.background().run(() -> counted(maxRevision), this::showCount);
            }
            case Result.Failed(var problem) -> {
                sentence.setText(uncounted(problem));
                fit();
            }
        }
    }

    private void showCount(Counted counted) {
        if (counted instanceof Counted.Whole whole && whole.keys() > 0) {
            tally = KeyTally.of(Effect.DELETE, whole.keys());
        }
        sentence.setText(say(counted));
        action().setDisable(counted instanceof Counted.Not && revision.isPresent());
        fit();
    }

    private String uncounted(Problem problem) {
        return context.texts().get("delete.uncounted", context.sentences().apply(problem));
    }

    private Counted counted(long maxRevision) {
        int keys = 0;
        int directories = 0;
        boolean isUndoable = true;
        for (KeyNode node : nodes) {
            if (!node.isDirectory()) {
                keys++;
                continue;
            }
            switch (DirectoryCount.of(access, node.key(), maxRevision, isClosed::get)) {
                case DirectoryCount.Exact exact -> {
                    keys += exact.keys();
                    directories += exact.subdirectories();
                    isUndoable &= exact.isUndoable();
                }
                case DirectoryCount.AtLeast(int entries) -> {
                    return new Counted.Many(keys + directories + entries);
                }
                case DirectoryCount.PartlyUnreadable(KeyRange first) -> {
                    return new Counted.Not(context.texts().get("delete.unreadable", node.key(), first));
                }
                case DirectoryCount.Missing _ -> {
                    return new Counted.Not(context.texts().get("problem.100", node.key()));
                }
                case DirectoryCount.Failed(Problem problem) -> {
                    return new Counted.Not(uncounted(problem));
                }
            }
        }
        return new Counted.Whole(keys, directories, isUndoable);
    }

    private String say(Counted counted) {
        Texts texts = context.texts();
        return switch (counted) {
            case Counted.Whole(int keys, int directories, boolean isUndoable) -> {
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
            case Counted.Many(int seen) ->
                texts.join(texts.get("delete.directory.many", seen), texts.get("delete.final"));
            case Counted.Not(String why) -> why;
        };
    }

    private void answered(WriteResult result) {
        switch (result) {
            case WriteResult.Done _ -> {
                close();
                actions.deleted(nodes.getFirst());
            }
            case WriteResult.Conflict conflict ->
                refuse(
                        conflict.current().isPresent()
                                ? context.texts().get("delete.conflict")
                                : context.texts().get("problem.100", conflict.key()));
            case WriteResult.NotDone notDone -> refuse(context.sentences().apply(notDone.problem()));
            case WriteResult.Unknown _ -> refuse(context.texts().get("problem.unknown"));
        }
    }
}
