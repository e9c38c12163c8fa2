package io.e3fx.app.page;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.stage.Window;

/** Makes the user type a confirmation word before a bulk change to a production cluster. */
final class ProductionDialog extends RequestDialog {

    private final TextField word = new TextField();
    private final Texts texts;
    private final Runnable change;

    /**
     * Creates the dialog, which runs the change once the correct word is entered.
     *
     * @param what a description of the change
     */
    ProductionDialog(Window owner, String address, String what, Texts texts, Runnable change) {
        super(owner, Icon.WARNING, texts.get("production.title"), texts.get("production.action"), texts.get("cancel"));
        this.texts = texts;
        this.change = change;
        markDestructive();
        word.setId("production-word");
        word.setOnAction(_ -> send());
        Label message = Nodes.paragraph(texts.get("production.sentence", address), "dialog-sentence");
        Label path = Nodes.paragraph(what, "dialog-path");
        content()
                .getChildren()
                .addAll(path, message, field(texts.get("production.word", texts.get("production.typed")), word));
    }

    @Override
    protected Node firstFocus() {
        return word;
    }

    @Override
    protected void send() {
        String wanted = texts.get("production.typed");
        if (word.getText().strip().toLowerCase(Locale.ROOT).equals(wanted)) {
            close();
            change.run();
        } else {
            showError(texts.get("production.wrong", wanted));
        }
    }
}
