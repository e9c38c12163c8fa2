package io.e3fx.app.fx;

import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.client.Key;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;

/** A path whose parts can be chosen; the last one is the place itself. */
public final class Breadcrumb extends HBox {

    private final Consumer<Key> open;

    /** An empty path; a chosen part is handed over as its whole path. */
    public Breadcrumb(Consumer<Key> open) {
        this.open = open;
        getStyleClass().add("breadcrumb");
        setAlignment(Pos.CENTER_LEFT);
        setMinWidth(0);
    }

    /** Shows this path. */
    public void show(Key path) {
        getChildren().clear();
        addPart(path.isRoot() || path.bytes().indexOf(Key.SLASH, 0) == 0 ? "/" : "\u22EF", Key.ROOT, path.isRoot());
        for (Key part : Stream.concat(path.ancestors().stream(), Stream.of(path))
                .skip(1)
                .toList()) {
            var chevron = new IconView(Icon.CHEVRON_RIGHT);
            chevron.setMinWidth(USE_PREF_SIZE);
            getChildren().add(chevron);
            addPart(part.label().replaceFirst("^/", ""), part, part.equals(path));
        }
    }

    private void addPart(String name, Key path, boolean isLast) {
        Hyperlink part = new Hyperlink(name);
        part.setMnemonicParsing(false);
        part.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        part.setMinWidth(Math.min(40, 12 + 8.0 * name.length()));
        part.getStyleClass().add(isLast ? "breadcrumb-last" : "breadcrumb-part");
        part.setOnAction(_ -> open.accept(path));
        part.setAccessibleText(path.toString());
        getChildren().add(part);
    }
}
