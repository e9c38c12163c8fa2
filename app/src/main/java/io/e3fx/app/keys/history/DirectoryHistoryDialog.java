package io.e3fx.app.keys.history;

import io.e3fx.app.page.Page;
import io.e3fx.app.session.history.KeyChange;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeSummaries.Values;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

/**
 * Lists the changes below a directory, newest first, and shows the diff of the selected one. The value before a change is
 * read only for the visible rows, because etcd is slow to add it to every change of a search.
 */
final class DirectoryHistoryDialog extends PastDialog<PastKeys.Changes> {

    /** A row that the arrow keys only pass costs no request. */
    private static final Duration DIFF_DELAY = Duration.ofMillis(100);

    private final TreePath directory;
    private final ObjLongConsumer<TreePath> showVersions;
    private final PastRevisions revisions;
    private final TextField filter = ui.filter("filter");
    private final ListView<Event> changes = list("changes", this::line, PastDialog::icon);
    private final ChangeSummaries<Event> summaries;
    private final ComparisonView comparison;
    private final Latest reading;
    private List<Event> all = List.of();

    /**
     * Starts reading the changes.
     *
     * @param showVersions opens a key's history at a revision
     */
    DirectoryHistoryDialog(
            Page page, TreePath directory, ObjLongConsumer<TreePath> travel, ObjLongConsumer<TreePath> showVersions) {
        super(page, "directoryHistory");
        this.directory = directory;
        this.showVersions = showVersions;
        revisions = page.session().pastRevisions().orElseThrow();
        reading = new Latest(page.context().background());
        var source =
                new ChangeSummaries.Source<>(this::visibleUpdates, KeyChange::of, this::valuesOf, changes::refresh);
        summaries = new ChangeSummaries<>(
                source, ChangeSummaries.READ_DELAY, page.context().background(), ui.texts());
        comparison = new ComparisonView(page.context().background(), ui.texts()).in(this);
        scope().add(reading::cancel);
        scope().add(summaries::close);
        addStyleClass("history-dialog");
        Button browse = ui.button("browse", Icon.HISTORY, () -> {
            Event change = selected().orElseThrow();
            close();
            travel.accept(directory, change.revision() - 1);
        });
        browse.disableProperty()
                .bind(changes.getSelectionModel().selectedItemProperty().isNull());
        content().getChildren().addFirst(Nodes.paragraph(directory.toString(), "dialog-path"));
        content().getChildren().addAll(Nodes.row("connect-row", Nodes.grow(filter), browse), changes, comparison);
        filter.textProperty().subscribe(this::showMatches);
        changes.getSelectionModel().selectedItemProperty().subscribe(_ -> showSelected());
        Nodes.onKey(changes, KeyCode.ENTER, action()::fire);
        read();
    }

    @Override
    protected Node firstFocus() {
        return changes;
    }

    @Override
    Retries.Call<PastKeys.Changes> search(PastKeys past, long maxRevisions) {
        return () -> past.changes(Watch.subtree(directory), maxRevisions);
    }

    @Override
    void show(PastKeys.Changes result) {
        all = result.changes().stream()
                .sorted(Comparator.comparingLong(Event::revision).reversed().thenComparing(DirectoryHistoryDialog::key))
                .toList();
        showMatches();
        showCoverage(result);
    }

    private void showMatches() {
        String wanted = filter.getText().strip().toLowerCase(Locale.ROOT);
        Optional<Event> before = selected();
        changes.getSelectionModel().clearSelection();
        changes.getItems()
                .setAll(all.stream()
                        .filter(change ->
                                key(change).toString().toLowerCase(Locale.ROOT).contains(wanted))
                        .toList());
        changes.setPlaceholder(Nodes.label(all.isEmpty() ? "" : page.text("deleted.noMatch"), "dialog-sentence"));
        changes.getSelectionModel()
                .select(Math.max(0, before.map(changes.getItems()::indexOf).orElse(0)));
    }

    private String line(Event change) {
        String revision = revisionText(change.revision());
        if (change.isDelete() || change.isCreate()) {
            return ui.text(change.isDelete() ? "DELETE" : "CREATE", revision, key(change));
        }
        return summaries
                .of(change)
                .map(summary -> ui.text("row", revision, key(change), summary))
                .orElseGet(() -> ui.text("SET", revision, key(change)));
    }

    private void showSelected() {
        reading.cancel();
        showError("");
        action().setDisable(selected().isEmpty());
        comparison.setVisible(false);
        selected()
                .ifPresent(change -> reading.request(
                        DIFF_DELAY,
                        () -> valueBefore(change),
                        before -> showDifference(change, before),
                        failure -> showError(page.describe(failure))));
    }

    private void showDifference(Event change, Optional<Bytes> before) {
        Bytes after = change.node().value().orElse(Bytes.EMPTY);
        comparison.show(
                ui.text(before.isPresent() ? "difference" : "difference.unknown", change.revision(), key(change)),
                page.context().decrypted(change.node().path().key(), before.orElse(Bytes.EMPTY), after));
        comparison.setVisible(true);
    }

    /** Is an empty value for a new key, and absent if it has been compacted. Blocks. */
    private Optional<Bytes> valueBefore(Event change) throws EtcdException, InterruptedException {
        if (change.isCreate()) {
            return Optional.of(Bytes.EMPTY);
        }
        try {
            return revisions
                    .keysAt(change.revision() - 1)
                    .getAt(change.node().path())
                    .flatMap(KeyNode::value);
        } catch (EtcdException failure) {
            if (failure.is(EtcdException.Reason.COMPACTED)) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private Optional<Event> selected() {
        return Optional.ofNullable(changes.getSelectionModel().getSelectedItem());
    }

    private static TreePath key(Event change) {
        return KeyChange.of(change).key();
    }

    @Override
    protected void send() {
        Event change = selected().orElseThrow();
        close();
        showVersions.accept(page.cluster().rowOf(change.node().path().key()), change.revision());
    }

    private List<Event> visibleUpdates() {
        return Table.visibleRows(changes, changes.getItems()).stream()
                .filter(change -> !change.isDelete() && !change.isCreate())
                .toList();
    }

    private Retries.Call<Optional<Values>> valuesOf(Event change) {
        EncryptionKeys encryption = page.context().choices().encryption();
        return () -> Values.of(
                        change.node().path().key(),
                        valueBefore(change),
                        change.node().value())
                .map(both -> both.decrypted(encryption));
    }
}
