package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.history.Deletion;
import io.e3fx.app.session.history.Deletion.DeletedKey;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastKeys.Deletions;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;
import javafx.beans.Observable;
import javafx.collections.FXCollections;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Lists deleted keys, grouped by the revision that deleted them. The user can restore whole groups or individual keys.
 */
final class DeletedDialog extends PastDialog<Deletions> {

    private static final Duration FILTER_DELAY = Duration.ofMillis(150);

    private final Page page;
    private final Key path;
    private final PastRevisions revisions;
    private final Consumer<List<KeyEntry>> restore;
    private final TextField filter = new TextField();
    private final ListView<Deletion> deletions =
            list("deleted-deletions", "deleted.accessible", this::line, _ -> Icon.DELETE);
    private final ListView<DeletedKey> keys = list(
            "deleted-keys", "deleted.keys.accessible", deleted -> deleted.key().toString(), _ -> Icon.KEY);
    private final ObjLongConsumer<Key> travel;
    private final Button browse = Nodes.button(Icon.HISTORY, text("deleted.browse"), this::browse, Styles.SMALL);
    private final Button restoreAll = Nodes.button(Icon.REVERT, "", () -> restore(keys.getItems()), Styles.SMALL);
    private final Label summary = message("");
    private final Latest filtering;

    private final Latest restoring;
    private List<Deletion> all = List.of();

    /**
     * Starts to read the deletions.
     *
     * @param path a key, or the directory that contained the keys
     * @param restore receives the keys to restore, with their values
     */
    DeletedDialog(
            Page page,
            Key path,
            PastKeys past,
            PastRevisions revisions,
            ObjLongConsumer<Key> travel,
            Consumer<List<KeyEntry>> restore) {
        super(page, "deleted", path, maxRevisions -> past.deleted(path, maxRevisions));
        this.page = page;
        this.path = path;
        this.revisions = revisions;
        this.restore = restore;
        filtering = new Latest(page.context().background());

        restoring = new Latest(page.context().background());
        this.travel = travel;
        addControls();
        filter.textProperty().subscribe(() -> filter(FILTER_DELAY));
        deletions.getSelectionModel().getSelectedIndices().addListener((Observable _) -> showKeys());
        keys.getSelectionModel().getSelectedIndices().addListener((Observable _) -> showSummary());

        showKeys();
        read();
    }

    private void addControls() {
        filter.setId("deleted-filter");
        filter.setPromptText(text("deleted.filter"));
        filter.setAccessibleText(text("deleted.filter"));
        // Enter must not trigger the default button before the filter is applied.
        filter.setOnAction(_ -> filter(Duration.ZERO));
        browse.setId("deleted-browse");
        restoreAll.disableProperty().bind(action().visibleProperty().not());
        restoreAll.setId("deleted-restore-all");
        summary.setId("deleted-summary");
        deletions.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        keys.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        SplitPane split = new SplitPane(deletions, keys);
        split.setDividerPositions(0.4);
        split.getStyleClass().addAll("past-frame", "deleted-lists");
        VBox.setVgrow(split, Priority.ALWAYS);
        HBox buttons = new HBox(browse, Nodes.spacer(), restoreAll);
        buttons.setAlignment(Pos.CENTER_LEFT);
        VBox.setVgrow(content(), Priority.ALWAYS);
        content().getChildren().addAll(filter, split, buttons, summary);
        addStyleClass("deleted-dialog");
    }

    @Override
    protected Node firstFocus() {
        return deletions;
    }

    @Override
    void show(Deletions found) {
        all = found.deletions();
        String what = found.isCut()
                ? text("deleted.cut", PastKeys.MAX_DELETED_KEYS, PastKeys.MAX_DELETED_KEY_MIB)
                : text(all.isEmpty() ? "deleted.none" : "deleted.about");
        showCoverage(what, found.coverage(), found.isCut());
        filter(Duration.ZERO);
    }

    @Override
    void end() {
        super.end();
        List.of(filtering, restoring).forEach(Latest::cancel);
    }

    private String line(Deletion deletion) {
        int count = deletion.keys().size();
        Bytes prefix = deletion.commonPrefix();
        String where = count == 1
                ? deletion.keys().getFirst().key().toString()
                : prefix.isEmpty() ? text("deleted.noPrefix") : prefix + "\u2026";
        String what = text(
                deletion.omittedCount() == 0 ? "deleted.line" : "deleted.line.part",
                Texts.number(deletion.revision()),
                count,
                count + deletion.omittedCount());
        return what + "\n" + where;
    }

    private void filter(Duration delay) {
        List<Deletion> unfiltered = all;
        String typed = filter.getText();
        filtering.run(
                delay,
                () -> unfiltered.stream()
                        .flatMap(deletion -> deletion.matching(typed).stream())
                        .toList(),
                this::showDeletions);
    }

    /** A deleted directory is restored as a whole, even if its deletion spanned several revisions. */
    private void showDeletions(List<Deletion> shown) {
        deletions.getSelectionModel().clearSelection();
        deletions.setItems(FXCollections.observableList(shown));
        deletions.setPlaceholder(Nodes.label(all.isEmpty() ? "" : text("deleted.noMatch"), "dialog-sentence"));
        if (page.cluster().isDirectory(path)) {
            deletions.getSelectionModel().selectFirst();
        } else {
            deletions.getSelectionModel().selectAll();
        }
    }

    private void showKeys() {
        List<Deletion> selected = List.copyOf(deletions.getSelectionModel().getSelectedItems());
        keys.getSelectionModel().clearSelection();
        keys.setItems(FXCollections.observableList(
                selected.stream().flatMap(deletion -> deletion.keys().stream()).toList()));
        browse.setDisable(selected.size() != 1);
        showSummary();
    }

    /** The selected keys, or else all keys of the selected deletions. */
    private List<DeletedKey> wanted() {
        return keys.getSelectionModel().isEmpty()
                ? keys.getItems()
                : keys.getSelectionModel().getSelectedItems();
    }

    private void showSummary() {
        List<DeletedKey> wanted = List.copyOf(wanted());
        summary.setText(page.context()
                .texts()
                .join(
                        text("deleted.summary", wanted.size(), Texts.number(valueBytes(wanted))),
                        wanted.stream().anyMatch(DeletedKey::hasLease) ? text("restore.lease") : ""));
        action().setText(text("deleted.action", wanted.size()));
        action().setDisable(wanted.isEmpty());
        restoreAll.setText(text("deleted.restoreAll", keys.getItems().size()));
        restoreAll.setVisible(wanted.size() < keys.getItems().size());
    }

    private static long valueBytes(List<DeletedKey> deleted) {
        return deleted.stream().mapToLong(DeletedKey::valueBytes).sum();
    }

    /** Selects the innermost path that contains the wanted keys, so that a restore there includes them all. */
    private void browse() {
        DeletedKey first = wanted().getFirst();
        Key common = commonPath(first.key(), wanted().getLast().key());
        close();
        travel.accept(common, first.lastRevision());
    }

    static Key commonPath(Key first, Key second) {
        Key common = first;
        while (!second.isAtOrBelow(common)) {
            common = common.parent();
        }
        return common;
    }

    @Override
    protected void send() {
        restore(wanted());
    }

    /** Reads all values before the first write, so that a compaction cannot leave a deletion half restored. */
    private void restore(List<DeletedKey> selection) {
        List<DeletedKey> wanted = List.copyOf(selection);
        if (valueBytes(wanted) > (long) DeletedValues.MAX_RESTORE_MIB << 20) {
            showError(text("deleted.tooLarge", DeletedValues.MAX_RESTORE_MIB));
            return;
        }
        showError("");
        setBusy(true);
        IntConsumer progress = count -> page.context()
                .background()
                .mailbox()
                .post(() -> summary.setText(text("deleted.reading", count, wanted.size())));
        restoring.request(
                () -> DeletedValues.read(revisions, wanted, progress),
                this::valuesRead,
                failure -> notRestored(text(
                        "deleted.failed",
                        failure.is(EtcdException.Reason.COMPACTED)
                                ? text("past.compacted")
                                : page.context().failureMessages().apply(failure))));
    }

    private void valuesRead(Optional<List<KeyEntry>> values) {
        values.ifPresentOrElse(
                nodes -> {
                    close();
                    restore.accept(nodes);
                },
                () -> notRestored(text("deleted.incomplete")));
    }

    private void notRestored(String reason) {
        setBusy(false);
        showSummary();
        showError(reason);
    }

    private void setBusy(boolean isBusy) {
        content().setDisable(isBusy);
        action().setDisable(isBusy);
    }
}
