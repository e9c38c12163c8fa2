package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.operations.RestoredLeaseTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.Bytes;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.plan.RestoredLease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/** Lists the versions of a key with what each changed, restores the selected one, and compares two selected ones. */
final class HistoryDialog extends PastDialog<PastKeys.Changes> {

    /** The version with which the selected one is compared. Only {@code CURRENT} shows what a restore writes. */
    private enum Other {
        CURRENT,
        PREVIOUS
    }

    private final TreePath key;
    private final KeyAccess access;
    private final Runnable onRestored;
    private final long firstSelected;
    private final ListView<Event> changes = list("versions", this::line, PastDialog::icon);
    private final ChangeSummaries<Event> summaries;
    private final ObjectProperty<Other> comparedWith = new SimpleObjectProperty<>(Other.CURRENT);
    private final ValuePane value;
    private final ComparisonView comparison;
    private final Label leaseNote = message("");
    private final Node restorePrevious = addButton(ui.text("previous"), this::restorePrevious);
    private boolean showsNewestTime;
    private boolean needsConsent;

    /**
     * Starts reading the versions.
     *
     * @param revision the revision of the version to select, or 0 for the newest
     * @param access writes the restored version
     * @param onRestored called after a successful restore
     */
    HistoryDialog(
            Page page,
            TreePath key,
            long revision,
            ObjLongConsumer<TreePath> travel,
            KeyAccess access,
            Runnable onRestored) {
        super(page, "history");
        restoresKeys();
        this.key = key;
        firstSelected = revision;
        var source = new ChangeSummaries.Source<>(
                () -> Table.visibleRows(changes, changes.getItems()), this::idOf, this::valuesOf, changes::refresh);
        summaries = new ChangeSummaries<>(source, Duration.ZERO, page.context().background(), ui.texts());
        scope().add(summaries::close);
        addStyleClass("history-dialog");
        restorePrevious.setId("history-previous");
        this.access = access;
        this.onRestored = onRestored;
        keysToRestore.set(List.of(key));
        setImpact(Impact.ONE_KEY);

        value = new ValuePane(ui.text("value"), page.context().values());
        value.useInForm("history-value");
        scope().add(value::close);
        HBox top = Nodes.row("past-version", changes, Nodes.grow(value));
        comparison = new ComparisonView(page.context().background(), ui.texts()).in(this);
        comparison.visibleProperty().bind(Bindings.isNotEmpty(changes.getItems()));

        Button browse = ui.button("browse", Icon.HISTORY, () -> {
            Event change = selected().orElseThrow();
            close();
            travel.accept(key, change.revision() - (change.isDelete() ? 1 : 0));
        });
        browse.disableProperty().bind(Bindings.size(selectedVersions()).isNotEqualTo(1));
        content().getChildren().addFirst(Nodes.paragraph(key.toString(), "dialog-path"));
        Region others = Nodes.segmented(
                List.of(Other.values()),
                comparedWith,
                other -> ui.named("other." + other, new ToggleButton(), Styles.SMALL));
        others.disableProperty()
                .bind(Bindings.createBooleanBinding(() -> restored().isEmpty(), selectedVersions()));
        Label hint = Nodes.paragraph(ui.text("two"), "remark");
        hint.visibleProperty().bind(Bindings.size(changes.getItems()).greaterThan(1));
        content()
                .getChildren()
                .addAll(
                        top,
                        Nodes.row("past-version", Nodes.unshrinkable(others), hint, Nodes.spacer(), browse),
                        comparison,
                        leaseNote);
        comparedWith.subscribe((_, _) -> showSelected());
        changes.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        scope().watch(page.cluster().statusProperty(), _ -> updateTimes());
        selectedVersions().subscribe(this::showSelected);
        action().visibleProperty().subscribe((_, mayRestore) -> {
            comparedWith.set(mayRestore ? Other.CURRENT : Other.PREVIOUS);
            offerPrevious();
        });
        showSelected();
        read();
    }

    /** The list may have been read before the watch reported its newest version. */
    private void updateTimes() {
        if (showsNewestTime || changes.getItems().isEmpty()) {
            return;
        }
        showsNewestTime =
                page.cluster().writeTimes().text(latestChange().revision()).isPresent();
        if (showsNewestTime) {
            changes.refresh();
        }
    }

    private String line(Event change) {
        String revision = revisionText(change.revision());
        String name = ui.text(change.isDelete() ? "DELETE" : change.isCreate() ? "CREATE" : "SET", revision);
        return summaries
                .of(change)
                .map(summary -> ui.text("row", revision, summary))
                .orElse(name);
    }

    /** The value before a change; absent if the key was created, or if the list does not reach back that far. */
    private Optional<Bytes> previousValue(Event change) {
        int previous = changes.getItems().indexOf(change) + 1;
        if (change.isCreate()) {
            return Optional.empty();
        }
        return previous < changes.getItems().size()
                ? changes.getItems().get(previous).node().value()
                : change.prevNode().flatMap(KeyNode::value);
    }

    /** The oldest row gets a summary once older versions have been read. */
    private Object idOf(Event change) {
        return List.of(
                change.revision(),
                change.revision() == changes.getItems().getLast().revision());
    }

    private Retries.Call<Optional<ChangeSummaries.Values>> valuesOf(Event change) {
        var both = ChangeSummaries.Values.of(
                change.node().path().key(), previousValue(change), change.node().value());
        EncryptionKeys encryption = page.context().choices().encryption();
        return () -> both.map(values -> values.decrypted(encryption));
    }

    @Override
    protected Node firstFocus() {
        return changes;
    }

    @Override
    Retries.Call<PastKeys.Changes> search(PastKeys past, long revisions) {
        return () -> past.versions(key, revisions);
    }

    @Override
    void show(PastKeys.Changes result) {
        List<Event> found = result.changes();
        long wanted = selected().map(Event::revision).orElse(firstSelected);
        List<Long> compared =
                selectedVersions().stream().skip(1).map(Event::revision).toList();
        changes.getSelectionModel().clearSelection();
        changes.getItems().setAll(found);
        showsNewestTime = false;
        // What a user can want from a deleted key is its last value.
        int newest = found.size() > 1 && found.getFirst().isDelete() ? 1 : 0;
        changes.getSelectionModel()
                .clearAndSelect(IntStream.range(0, found.size())
                        .filter(row -> found.get(row).revision() == wanted)
                        .findFirst()
                        .orElse(newest));
        IntStream.range(0, found.size())
                .filter(row -> compared.contains(found.get(row).revision()))
                .forEach(changes.getSelectionModel()::select);
        showCoverage(result);
    }

    /** The selected versions, newest first. */
    private ObservableList<Event> selectedVersions() {
        return changes.getSelectionModel().getSelectedItems();
    }

    private Optional<Event> selected() {
        return selectedVersions().stream().findFirst();
    }

    private long selectedLease() {
        return selected().map(change -> change.node().lease()).orElse(0L);
    }

    private Event latestChange() {
        return changes.getItems().getFirst();
    }

    /** The version that one of the buttons would restore. */
    private Optional<Event> restored() {
        return showsLastOverwrite() ? Optional.of(changes.getItems().get(1)) : selectedOldValue();
    }

    private Optional<Event> selectedOldValue() {
        return selected()
                .filter(_ -> selectedVersions().size() == 1)
                .filter(change -> change.node().value().isPresent() && !change.equals(latestChange()));
    }

    /** Whether the diff leads from the current value to the restored one. No button writes below another diff. */
    private boolean showsRestore() {
        return comparedWith.get() == Other.CURRENT && restored().isPresent();
    }

    private void showSelected() {
        Optional<Bytes> then = selected().flatMap(change -> change.node().value());
        value.show(
                key, then.orElse(Bytes.EMPTY), selected().map(Event::revision).orElse(0L));
        leases.check(LongStream.of(selectedLease()), this::showAction, this::showFailure);
        showAction();
        showDifference();
    }

    private void showDifference() {
        if (selected().isEmpty()) {
            return;
        }
        Event change = selected().orElseThrow();
        Optional<Bytes> then = change.node().value();
        Optional<Bytes> previous = previousValue(change);
        if (selectedVersions().size() > 1) {
            Event oldest = selectedVersions().getLast();
            compare(
                    ui.text("difference.two", oldest.revision(), change.revision()),
                    oldest.node().value(),
                    then);
        } else if (showsRestore()) {
            Event restored = restored().orElseThrow();
            String title = latestChange().isDelete() ? "difference.gone" : "difference";
            compare(
                    ui.text(title, latestChange().revision(), restored.revision()),
                    latestChange().node().value(),
                    restored.node().value());
        } else {
            boolean isKnown = previous.isPresent() || change.isCreate();
            compare(ui.text(isKnown ? "difference.previous" : "difference.oldest", change.revision()), previous, then);
        }
    }

    private void compare(String title, Optional<Bytes> before, Optional<Bytes> after) {
        comparison.show(
                title, page.context().decrypted(key.key(), before.orElse(Bytes.EMPTY), after.orElse(Bytes.EMPTY)));
    }

    /** Offers the restore once it is known what happens to the key's lease, with a warning if that needs consent. */
    private void showAction() {
        boolean isRestorable = showsRestore() && selectedOldValue().isPresent();
        Optional<RestoredLease> lease = isRestorable
                ? leases.restored(
                        selectedLease(),
                        latestChange().isDelete() ? 0 : latestChange().node().lease())
                : Optional.empty();
        // The user has selected this version of an existing key, which stays on its own lease.
        boolean keepsLease = isRestorable
                && !latestChange().isDelete()
                && latestChange().node().lease() == selectedLease();
        needsConsent = !keepsLease && lease.filter(RestoredLease::needsConsent).isPresent();
        leaseNote.setText(lease.map(this::leaseText).orElse(""));
        Nodes.show(leaseNote, !leaseNote.getText().isEmpty());
        setDestructive(needsConsent);
        if (restored().isPresent() && !showsRestore()) {
            action().setText(ui.text("preview"));
            action().setDisable(false);
        } else {
            action().setText(ui.text(needsConsent ? "anyway" : "action"));
            action().setDisable(lease.isEmpty());
        }
        offerPrevious();
    }

    /** The action is hidden while the user may not restore the key. */
    private void offerPrevious() {
        Nodes.show(restorePrevious, action().isVisible() && showsRestore() && showsLastOverwrite());
    }

    /** Whether only the newest version is selected, and has replaced a value that is listed. */
    private boolean showsLastOverwrite() {
        if (changes.getItems().size() < 2 || !selectedVersions().equals(List.of(latestChange()))) {
            return false;
        }
        return !latestChange().isDelete() && !latestChange().isCreate();
    }

    /** Only selects the version if its lease is still to be checked, or needs consent. */
    private void restorePrevious() {
        changes.getSelectionModel().clearAndSelect(1);
        if (!needsConsent) {
            action().fire();
        }
    }

    /** A key that exists gets only its old value, and keeps the lease that it has now. */
    private String leaseText(RestoredLease lease) {
        if (lease.otherLease() != 0) {
            return ui.text("lease.taken", Lease.hexId(lease.otherLease()));
        }
        if (lease.isGone()) {
            return RestoredLeaseTexts.warning(List.of(lease), ui.texts());
        }
        if (selectedLease() == 0
                || (!latestChange().isDelete() && latestChange().node().lease() != 0)) {
            return "";
        }
        return ui.text(latestChange().isDelete() ? "lease.former" : "lease.detached", Lease.hexId(selectedLease()));
    }

    @Override
    protected void send() {
        if (!showsRestore()) {
            comparedWith.set(Other.CURRENT);
            return;
        }
        Bytes old = selected().flatMap(change -> change.node().value()).orElse(Bytes.EMPTY);
        Ttl ttl = leases.restored(selectedLease(), 0).orElseThrow().ttl();
        long newest = latestChange().node().modRevision();
        boolean isGone = latestChange().isDelete();
        showError("");
        action().setDisable(true);
        page.context()
                .background()
                .write(
                        ChangeIntent.ofKey(ChangeKind.RESTORE, key),
                        () -> isGone
                                ? access.create(key.key(), old, ttl)
                                : access.save(key.key(), old, new Ttl.Unchanged(Optional.empty()), newest),
                        this::handleResult);
    }

    private void handleResult(WriteOutcome result) {
        switch (result) {
            case WriteOutcome.Applied _ -> {
                close();
                onRestored.run();
            }
            case WriteOutcome.Conflict _ -> {
                showError(ui.text("conflict"));
                read();
            }
            case WriteOutcome.Rejected(var problem) -> showError(page.describe(problem));
            case WriteOutcome.Unknown(var problem) -> showError(page.describe(problem));
        }
    }
}
