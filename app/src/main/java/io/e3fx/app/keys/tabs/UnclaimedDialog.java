package io.e3fx.app.keys.tabs;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import javafx.scene.control.SelectionMode;

/** Lets the user restore or discard the drafts whose connection is in doubt. */
final class UnclaimedDialog extends RequestDialog {

    private record Row(Draft draft, String change) {}

    private final Texts texts;
    private final Drafts.Membership store;
    private final Table<Row> table;

    UnclaimedDialog(Page page, List<Draft> drafts, Drafts.Membership store) {
        super(
                page.host().window(),
                Icon.EDIT,
                page.context().texts(),
                "unclaimed",
                page.host().title(page.cluster()));
        this.store = store;
        texts = page.context().texts();
        table = page.controls("unclaimed")
                .<Row>table("list", "accessible")
                .keyColumn("key", 160, row -> row.draft().key().toString())
                .column("change", 180, Row::change)
                .column("origin", 260, row -> describe(row.draft().origin()));
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        table.setPrefHeight(200);
        append(message(texts.get("unclaimed.sentence")), table);
        widen();
        Node discard = addButton(texts.get("unclaimed.discard"), this::discard);
        discard.setId("unclaimed-discard");
        BooleanBinding isEmpty = Bindings.isEmpty(table.getSelectionModel().getSelectedItems());
        discard.disableProperty().bind(isEmpty);
        scope().watch(isEmpty, action()::setDisable);
        requireButton();
        scope().add(page.context()
                .background()
                .runInterruptibly(() -> drafts.stream().map(this::row).toList(), this::showRows));
    }

    private Row row(Draft draft) {
        var values = new ChangeSummaries.Values(draft.base().path().key(), draft.readableBase(), draft.readableText());
        return new Row(draft, ChangeText.between(values, texts));
    }

    private void showRows(List<Row> rows) {
        table.setRows(rows);
        table.getSelectionModel().selectFirst();
    }

    private String describe(Origin origin) {
        return origin.equals(Origin.NONE)
                ? texts.get("unclaimed.earlierRelease")
                : (origin.name() + " " + origin.addressList()).strip();
    }

    private List<Draft> selected() {
        return table.getSelectionModel().getSelectedItems().stream()
                .map(Row::draft)
                .toList();
    }

    @Override
    protected Node firstFocus() {
        return table;
    }

    @Override
    protected void send() {
        List<Draft> drafts = selected();
        Set<TreePath> keys = new HashSet<>();
        for (Draft draft : drafts) {
            if (store.isEditing(draft.key()) || !keys.add(draft.key())) {
                showError(texts.get("unclaimed.taken", draft.key()));
                return;
            }
        }
        close();
        store.restore(drafts);
    }

    private void discard() {
        List<Draft> drafts = selected();
        new Form(table.getScene().getWindow(), Icon.WARNING, texts, "unclaimed.discard", drafts.size())
                .destructive()
                .add(paths(drafts.stream().map(Draft::key).toList(), texts))
                .confirm(() -> {
                    close();
                    store.discard(drafts);
                });
    }
}
