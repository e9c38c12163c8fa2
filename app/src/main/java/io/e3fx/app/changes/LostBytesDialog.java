package io.e3fx.app.changes;

import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.RequestDialog;
import io.e3fx.app.fx.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.client.Key;
import java.util.List;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Asks for confirmation before writing values that have lost their non-UTF-8 bytes. */
final class LostBytesDialog extends RequestDialog {

    private static final int MOST_SHOWN = 5;

    private final Runnable goOn;

    LostBytesDialog(Window owner, List<Key> keys, Texts texts, Runnable goOn) {
        super(
                owner,
                Icon.WARNING,
                texts.get("changes.lost.title"),
                texts.get("changes.lost.action"),
                texts.get("cancel"));
        this.goOn = goOn;
        markDestructive();
        keys.stream()
                .limit(MOST_SHOWN)
                .forEach(key -> content().getChildren().add(Nodes.label(key.toString(), "dialog-path")));
        if (keys.size() > MOST_SHOWN) {
            content().getChildren().add(Nodes.label("\u2026", "dialog-path"));
        }
        Label sentence = Nodes.paragraph(texts.get("changes.lost.sentence", keys.size()), "dialog-sentence");
        content().getChildren().add(sentence);
    }

    @Override
    protected void send() {
        close();
        goOn.run();
    }
}
