package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** A key at an earlier revision: its value, read-only, with its revisions, version and lease ID. */
final class PastValueView extends StackPane implements AutoCloseable {

    private final Page page;
    private final EmptyState message = new EmptyState();
    private final Label name = Nodes.label("", "dialog-path");
    private final FlowPane facts = new FlowPane();
    private final FlowPane buttons = new FlowPane();
    private final ValuePane value;
    private final VBox found;

    PastValueView(Page page) {
        this.page = page;
        value = new ValuePane(page.text("history.value"), page.context().values());
        VBox head = new VBox(name, facts, buttons);
        head.getStyleClass().add("past-value-head");
        found = new VBox(head, value);
        VBox.setVgrow(value, Priority.ALWAYS);
        getStyleClass().add("past-value");
        getChildren().addAll(message, found);
        show(new PastValue.None());
    }

    /** Why a value could not be read. */
    static String messageText(Page page, EtcdException failure) {
        return failure.is(Reason.COMPACTED)
                ? page.text("past.compacted")
                : page.context().failureMessages().apply(failure);
    }

    void show(PastValue state) {
        Nodes.show(found, false);
        Nodes.show(message, true);
        switch (state) {
            case PastValue.None _ -> message.display(Icon.KEY, page.text("past.value.none"), "");
            case PastValue.Loading _ -> message.display(Icon.STARTING, page.text("tree.loading"), "");
            case PastValue.Missing(var key) ->
                message.display(Icon.INFO, page.text("past.value.missing"), key.toString());
            case PastValue.Failed(var failure) ->
                message.display(Icon.WARNING, page.text("past.value.failed"), messageText(page, failure));

            case PastValue.Found(KeyEntry node) -> show(node);
        }
    }

    private void show(KeyEntry node) {
        Bytes bytes = node.value().orElse(Bytes.EMPTY);
        name.setText(node.key().toString());
        facts.getChildren()
                .setAll(
                        fact("past.value.modified", Texts.number(node.modRevision())),
                        fact("past.value.created", Texts.number(node.createRevision())),
                        fact("past.value.version", Texts.number(node.version())));
        Button copyValue = copy("menu.copyValue", () -> new CopyCommands(page).copyValue(bytes));
        copyValue.setId("past-copy-value");
        buttons.getChildren()
                .setAll(copy("menu.copyPath", () -> copyText(node.key().text(), "copied.path")), copyValue);
        if (node.lease() != 0) {
            String lease = Lease.name(node.lease());
            facts.getChildren().add(fact("past.value.lease", lease));
            buttons.getChildren().add(copy("past.value.copyLease", () -> copyText(lease, "copied.lease")));
        }
        value.show(node.key(), bytes, node.modRevision());
        Nodes.show(message, false);
        Nodes.show(found, true);
    }

    private Node fact(String text, String argument) {
        return Nodes.label(page.text(text, argument), "fact");
    }

    private Button copy(String text, Runnable action) {
        return Nodes.button(Icon.COPY, page.text(text), action, Styles.SMALL);
    }

    private void copyText(String text, String what) {
        page.host().copy(text, page.text(what));
    }

    @Override
    public void close() {
        value.close();
    }
}
