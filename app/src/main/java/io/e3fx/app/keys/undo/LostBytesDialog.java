package io.e3fx.app.keys.undo;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import java.util.List;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Asks for confirmation before writing values that have lost their non-UTF-8 bytes. */
final class LostBytesDialog extends RequestDialog {

    private static final int MAX_SHOWN = 5;

    private final Runnable proceed;

    LostBytesDialog(Window owner, List<Key> keys, Texts texts, Runnable proceed) {
        super(
                owner,
                Icon.WARNING,
                texts.get("changes.lost.title"),
                texts.get("changes.lost.action"),
                texts.get("cancel"));
        this.proceed = proceed;
        markDestructive();
        keys.stream()
                .limit(MAX_SHOWN)
                .forEach(key -> content().getChildren().add(Nodes.label(key.toString(), "dialog-path")));
        if (keys.size() > MAX_SHOWN) {
            content().getChildren().add(Nodes.label("\u2026", "dialog-path"));
        }
        Label message = Nodes.paragraph(texts.get("changes.lost.sentence", keys.size()), "dialog-sentence");
        content().getChildren().add(message);
    }

    @Override
    protected void send() {
        close();
        proceed.run();
    }
}
