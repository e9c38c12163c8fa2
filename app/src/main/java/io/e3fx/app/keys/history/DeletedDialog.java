package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.operations.PlanWarnings;
import io.e3fx.app.keys.operations.RestoredLeaseTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.history.Deletion;
import io.e3fx.app.session.history.Deletion.DeletedKey;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastKeys.Deletions;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.RestoredLease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;
import javafx.beans.Observable;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;

/**
 * Lists deleted keys, grouped by the revision that deleted them. The user can restore whole groups or individual keys.
 */
final class DeletedDialog extends PastDialog<Deletions> {

    private static final Duration FILTER_DELAY = Duration.ofMillis(150);

    private final BiConsumer<Plan, List<TreePath>> restore;
    private final ObjLongConsumer<TreePath> travel;
    private final TreePath top = page.cluster().keys().top();
    private final TextField scope = ui.input("scope", "", Styles.SMALL);
    private final Button parent =
            ui.button("parent", Icon.CHEVRON_UP, () -> searchIn(typedPath().parent()));
    private final Button everywhere = ui.button("everywhere", Icon.HOME, () -> searchIn(top));
    private final TextField filter = ui.filter("filter");
    private final ListView<Deletion> deletions = list("deletions", this::line, _ -> Icon.DELETE);
    private final ListView<DeletedKey> keys = list("keys", this::line, this::icon);
    private final Button browse = ui.button("browse", Icon.HISTORY, this::browse);
    private final Button restoreAll = ui.button("restore.all", Icon.REVERT, () -> restore(defaultKeys()));
    private final Label summary = ui.label("summary", "dialog-sentence");
    private final Latest filtering = new Latest(page.context().background());
    private final Latest restoring = new Latest(page.context().background());
    private List<Deletion> all = List.of();
    private TreePath path;

    /**
     * Whether to preselect all deletions, which is done if the searched directory no longer exists. Its keys may have
     * been deleted in several revisions, so restoring the directory may require all of them.
     */
    private boolean selectsAll;

    /**
     * Creates the dialog and starts searching for deleted keys.
     *
     * @param path a key, or the directory that contained the keys
     * @param restore receives the plan, which it must close, and its keys
     */
    DeletedDialog(
            Page page, TreePath path, ObjLongConsumer<TreePath> travel, BiConsumer<Plan, List<TreePath>> restore) {

        super(page, "deleted");
        restoresKeys();
        this.path = path;
        this.restore = restore;
        this.travel = travel;
        scope().add(filtering::cancel);
        scope().add(restoring::cancel);
        addControls();
        filter.textProperty().subscribe(() -> filter(FILTER_DELAY));
        deletions.getSelectionModel().getSelectedIndices().addListener((Observable _) -> showKeys());
        keys.getSelectionModel().getSelectedIndices().addListener((Observable _) -> showSummary());

        searchIn(path);
        selectsAll = !page.cluster().isDirectory(path);
    }

    private void addControls() {
        Button search = ui.button("search", Icon.SEARCH, () -> {
            // Do not restart a running search of the same path, because etcd would scan the same revisions again.
            if (!searching().get() || !typedPath().equals(path)) {
                searchIn(typedPath());
            }
        });
        Nodes.onKey(scope, KeyCode.ENTER, search::fire);
        HBox scopes =
                Nodes.row("connect-row", new Label(ui.text("scope")), Nodes.grow(scope), search, parent, everywhere);
        content().getChildren().addFirst(scopes);
        // Make Enter apply the filter at once. Without this handler, Enter would trigger the default button and restore
        // keys before the filter is applied.
        filter.setOnAction(_ -> filter(Duration.ZERO));
        restoreAll.disableProperty().bind(action().visibleProperty().not());
        deletions.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        keys.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        SplitPane split = new SplitPane(deletions, keys);
        split.setDividerPositions(0.4);
        split.getStyleClass().addAll("past-frame", "deleted-lists");
        HBox buttons = new HBox(browse, Nodes.spacer(), restoreAll);
        Nodes.grow(content()).getChildren().addAll(filter, Nodes.grow(split), buttons, summary);
        addStyleClass("deleted-dialog");
    }

    @Override
    protected Node firstFocus() {
        return deletions;
    }

    private TreePath typedPath() {
        return page.session().access().path(scope.getText());
    }

    private void searchIn(TreePath wanted) {
        if (!wanted.isAtOrBelow(path)) {
            resetMaxRevisions();
        }
        path = wanted.isAtOrBelow(top) ? wanted : top;
        scope.setText(path.toString());
        // Keep the focus in the path field. If the focus moved to the list, a second press of Enter would restore keys.
        scope.requestFocus();
        List.of(parent, everywhere)
                .forEach(wider ->
                        wider.disableProperty().bind(searching().map(isSearching -> isSearching || path.equals(top))));
        selectsAll = false;
        all = List.of();
        filtering.cancel();
        showError("");
        showDeletions(all);
        showKeys();
        read();
    }

    @Override
    Retries.Call<Deletions> search(PastKeys past, long revisions) {
        TreePath searched = path;
        return () -> past.deleted(searched, revisions);
    }

    @Override
    void show(Deletions found) {
        all = found.deletions();
        String what = found.isTruncated()
                ? ui.text("cut", PastKeys.MAX_DELETED_KEYS, PastKeys.MAX_DELETED_KEY_MIB)
                : ui.text(all.isEmpty() ? "none" : "about");
        showCoverage(what, found.coverage(), found.isTruncated());
        filter(Duration.ZERO);
    }

    private String line(Deletion deletion) {
        int count = deletion.keys().size();
        Bytes prefix = deletion.commonPrefix();
        String where = count == 1
                ? deletion.keys().getFirst().key().toString()
                : prefix.isEmpty() ? ui.text("noPrefix") : prefix + "\u2026";
        String name = deletion.omittedCount() == 0 ? "line" : "line.part";
        return ui.text(name, deletion.revision(), count, count + deletion.omittedCount()) + "\n" + where;
    }

    private String line(DeletedKey key) {
        return key.key()
                + lease(key)
                        .filter(_ -> key.lease() != 0)
                        .map(lease -> "\n" + RestoredLeaseTexts.row(lease, ui.texts()))
                        .orElse("");
    }

    private Icon icon(DeletedKey key) {
        return lease(key).filter(RestoredLease::needsConsent).isPresent() ? Icon.WARNING : Icon.KEY;
    }

    private Optional<RestoredLease> lease(DeletedKey key) {
        return leases.restored(key.lease(), 0);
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

    private void showDeletions(List<Deletion> shown) {
        deletions.getSelectionModel().clearSelection();
        deletions.setItems(FXCollections.observableList(shown));
        deletions.setPlaceholder(Nodes.label(all.isEmpty() ? "" : ui.text("noMatch"), "dialog-sentence"));
        if (selectsAll) {
            deletions.getSelectionModel().selectAll();
        } else {
            deletions.getSelectionModel().selectFirst();
        }
    }

    private void showKeys() {
        List<Deletion> selected = List.copyOf(deletions.getSelectionModel().getSelectedItems());
        keys.getSelectionModel().clearSelection();
        keys.setItems(FXCollections.observableList(
                selected.stream().flatMap(deletion -> deletion.keys().stream()).toList()));
        browse.setDisable(selected.size() != 1);
        leases.check(
                keys.getItems().stream().mapToLong(DeletedKey::lease),
                () -> {
                    keys.refresh();
                    showSummary();
                },
                this::showFailure);
        showSummary();
    }

    /** Returns the selected keys or, if no key is selected, all keys of the selected deletions. */
    private List<DeletedKey> selectedOrAllKeys() {
        return keys.getSelectionModel().isEmpty()
                ? keys.getItems()
                : keys.getSelectionModel().getSelectedItems();
    }

    /** Returns the listed keys that are restored without being selected. */
    private List<DeletedKey> defaultKeys() {
        return keys.getItems().stream()
                .filter(key -> lease(key).filter(lease -> !lease.needsConsent()).isPresent())
                .toList();
    }

    private List<DeletedKey> wantedKeys() {
        return keys.getSelectionModel().isEmpty()
                ? defaultKeys()
                : List.copyOf(keys.getSelectionModel().getSelectedItems());
    }

    private void showSummary() {
        boolean isChecked = keys.getItems().stream().allMatch(key -> lease(key).isPresent());
        boolean hasSelection = !keys.getSelectionModel().isEmpty();
        List<DeletedKey> wanted = isChecked ? wantedKeys() : List.of();
        int defaults = defaultKeys().size();
        int omitted = keys.getItems().size() - defaults;
        String warning = RestoredLeaseTexts.warning(
                selectedOrAllKeys().stream().flatMap(key -> lease(key).stream()).toList(), ui.texts());
        keysToRestore.set(wanted.stream().map(DeletedKey::key).toList());
        summary.setText(
                isChecked
                        ? ui.texts()
                                .join(
                                        ui.text("summary", wanted.size(), valueBytes(wanted)),
                                        warning,
                                        hasSelection || omitted == 0 ? "" : ui.text("omitted", omitted))
                        : ui.text("checking"));
        setDestructive(hasSelection && !warning.isEmpty());
        action().setText(ui.text("action", wanted.size()));
        action().setDisable(wanted.isEmpty());
        setImpact(Impact.ofKeys(wanted.size()));
        restoreAll.setText(ui.text(omitted == 0 ? "restore.all" : "restore.defaults", defaults));
        restoreAll.setVisible(isChecked && wanted.size() < defaults);
    }

    private static long valueBytes(List<DeletedKey> deleted) {
        return deleted.stream().mapToLong(DeletedKey::valueBytes).sum();
    }

    /**
     * Shows the key tree as it was just before the deletion. Selects the closest common ancestor of the keys to
     * restore, so that the user can restore them all in one step.
     */
    private void browse() {
        DeletedKey first = selectedOrAllKeys().getFirst();
        TreePath common = first.key().commonPath(selectedOrAllKeys().getLast().key());
        close();
        travel.accept(common, first.lastRevision());
    }

    @Override
    protected void send() {
        restore(wantedKeys());
    }

    /**
     * Restores the keys. All values are read before the first write, so that a compaction cannot interrupt the restore
     * halfway.
     */
    private void restore(List<DeletedKey> selection) {
        List<DeletedKey> wanted = List.copyOf(selection);
        showError("");
        content().setDisable(true);
        action().setDisable(true);
        PastRevisions revisions = page.session().pastRevisions().orElseThrow();
        FxMailbox mailbox = page.context().background().mailbox();
        IntConsumer progress = count -> mailbox.post(() -> summary.setText(ui.text("reading", count, wanted.size())));
        Set<Long> live = leases.live();
        Instant now = page.context().clock().instant();
        restoring.request(
                () -> DiskLists.fill(files -> DeletedValues.read(revisions, wanted, files, progress)
                        .map(values -> Plan.restoring(values, live, now, files))),
                page.gate().carry((Optional<Plan> plan) -> planned(plan, wanted)),
                failure -> notRestored(ui.text(
                        "failed",
                        failure.is(EtcdException.Reason.COMPACTED)
                                ? page.text("past.compacted")
                                : PlanWarnings.failure(failure, page.context()))));
    }

    private void planned(Optional<Plan> plan, List<DeletedKey> wanted) {
        if (plan.isEmpty()) {
            notRestored(ui.text("incomplete"));
        } else {
            close();
            restore.accept(
                    plan.get(),
                    wanted.stream().map(key -> key.key().asPlainPath()).toList());
        }
    }

    private void notRestored(String reason) {
        content().setDisable(false);
        showSummary();
        showError(reason);
    }
}
