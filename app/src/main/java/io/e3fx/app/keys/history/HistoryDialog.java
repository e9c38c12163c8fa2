package io.e3fx.app.keys.history;

import io.e3fx.app.keys.operations.RestoredLeaseTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.Bytes;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.RestoredLease;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.layout.HBox;

/** Lists the versions of a key, compares each with the current value, and restores the selected one. */
final class HistoryDialog extends PastDialog<PastKeys.Changes> {

    private final TreePath key;
    private final KeyAccess access;
    private final Runnable onRestored;
    private final ListView<Event> changes = list("versions", this::line, HistoryDialog::icon);
    private final ValuePane value;
    private final ComparisonView comparison;
    private final Label leaseNote = message("");

    /**
     * Starts reading the versions.
     *
     * @param access writes the restored version
     * @param onRestored called after a successful restore
     */
    HistoryDialog(Page page, TreePath key, ObjLongConsumer<TreePath> travel, KeyAccess access, Runnable onRestored) {
        super(page, "history");
        this.key = key;
        this.access = access;
        this.onRestored = onRestored;
        keysToRestore.set(List.of(key));

        value = new ValuePane(ui.text("value"), page.context().values());
        value.useInForm("history-value");
        resources.add(value::close);
        HBox top = Nodes.row("past-version", changes, Nodes.grow(value));
        comparison = new ComparisonView(page.context().background(), ui.texts());
        resources.add(comparison::close);
        comparison.getStyleClass().add("in-dialog");
        comparison.visibleProperty().bind(Bindings.isNotEmpty(changes.getItems()));

        Button browse = ui.button("browse", Icon.HISTORY, () -> {
            Event change = selected().orElseThrow();
            close();
            travel.accept(key, change.revision() - (change.isDelete() ? 1 : 0));
        });
        browse.disableProperty()
                .bind(changes.getSelectionModel().selectedItemProperty().isNull());
        content().getChildren().addFirst(Nodes.paragraph(key.toString(), "dialog-path"));
        content().getChildren().addAll(top, browse, comparison, leaseNote);
        changes.getSelectionModel().selectedItemProperty().subscribe(_ -> showSelected());
        read();
    }

    private String line(Event change) {
        return ui.text(change.isDelete() ? "DELETE" : change.isCreate() ? "CREATE" : "SET", change.revision());
    }

    private static Icon icon(Event change) {
        return change.isDelete() ? Icon.DELETE : change.isCreate() ? Icon.ADD_KEY : Icon.EDIT;
    }

    @Override
    protected Node firstFocus() {
        return changes;
    }

    @Override
    Retries.Call<PastKeys.Changes> search(PastKeys past, long revisions) {
        return () -> past.versions(key, revisions);
    }

    /** Lists the versions, and selects the one before the current version. */
    @Override
    void show(PastKeys.Changes result) {
        List<Event> found = result.changes();
        changes.getItems().setAll(found);
        changes.getSelectionModel().select(Math.min(1, found.size() - 1));
        showCoverage(
                found.isEmpty() ? ui.text("none") : result.isTruncated() ? page.text("past.cut") : "",
                result.coverage(),
                result.isTruncated());
    }

    private Optional<Event> selected() {
        return Optional.ofNullable(changes.getSelectionModel().getSelectedItem());
    }

    private long selectedLease() {
        return selected().map(change -> change.node().lease()).orElse(0L);
    }

    private Event latestChange() {
        return changes.getItems().getFirst();
    }

    private void showSelected() {
        Optional<Bytes> then = selected().flatMap(change -> change.node().value());
        value.show(
                key, then.orElse(Bytes.EMPTY), selected().map(Event::revision).orElse(0L));
        leases.check(LongStream.of(selectedLease()), this::showAction, this::showFailure);
        showAction();
        if (selected().isPresent()) {
            comparison.show(
                    ui.text(
                            latestChange().isDelete() ? "difference.gone" : "difference",
                            Texts.number(latestChange().node().modRevision())),
                    then.orElse(Bytes.EMPTY),
                    latestChange().node().value().orElse(Bytes.EMPTY));
        }
    }

    /** Offers the restore once it is known what happens to the key's lease, with a warning if that needs consent. */
    private void showAction() {
        boolean isRestorable = selected()
                .filter(change -> change.node().value().isPresent() && !change.equals(latestChange()))
                .isPresent();
        Optional<RestoredLease> lease = isRestorable
                ? leases.restored(
                        selectedLease(),
                        latestChange().isDelete() ? 0 : latestChange().node().lease())
                : Optional.empty();
        boolean needsConsent = lease.filter(RestoredLease::needsConsent).isPresent();
        leaseNote.setText(lease.map(this::leaseText).orElse(""));
        Nodes.show(leaseNote, !leaseNote.getText().isEmpty());
        setDestructive(needsConsent);
        action().setText(ui.text(needsConsent ? "anyway" : "action"));
        action().setDisable(lease.isEmpty());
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
        Bytes old = selected().flatMap(change -> change.node().value()).orElse(Bytes.EMPTY);
        Ttl ttl = leases.restored(selectedLease(), 0).orElseThrow().ttl();
        long newest = latestChange().node().modRevision();
        boolean isGone = latestChange().isDelete();
        showError("");
        action().setDisable(true);
        page.context()
                .background()
                .write(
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
            case WriteOutcome.Rejected(var problem) ->
                showError(page.context().failureMessages().apply(problem));
            case WriteOutcome.Unknown(var problem) -> showError(page.describe(problem));
        }
    }
}
