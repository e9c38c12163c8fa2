package io.e3fx.app.ui.value;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.Optional;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** Shows the cursor's line and setting. It takes only a row's free width, so that moving the cursor moves nothing else. */
final class PlaceLabel extends Region {

    /** In less room, the text would be only an ellipsis. */
    private static final double MIN_WIDTH = 48;

    private final Texts texts;
    private final Lazy<Button> button;
    private Optional<CursorPlace.Place> shown = Optional.empty();

    PlaceLabel(Texts texts, Side menuSide, Runnable goToLine) {
        this.texts = texts;
        button = new Lazy<>(() -> newButton(menuSide, goToLine));
        setMinSize(0, 0);
        setPrefSize(0, 0);
        HBox.setHgrow(this, Priority.ALWAYS);
    }

    private Button newButton(Side menuSide, Runnable goToLine) {
        Button place = new Button();
        place.setId("value-place");
        place.getStyleClass().addAll(Styles.FLAT, "value-place");
        place.setMnemonicParsing(false);
        place.setManaged(false);
        // The text keeps its cursor. The menu bar has the same commands.
        place.setFocusTraversable(false);
        place.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Tooltip whole = new Tooltip();
        whole.textProperty().bind(place.textProperty());
        place.setTooltip(whole);
        place.setOnAction(_ -> {
            Optional<String> path = shown.flatMap(CursorPlace.Place::path);
            MenuItem copy =
                    Nodes.menuItem(texts.get("menu.copySettingPath"), () -> path.ifPresent(ClipboardText::copy));
            copy.setDisable(path.isEmpty());
            new ContextMenu(copy, Nodes.menuItem(texts.get("menu.goToLine"), goToLine)).show(place, menuSide, 0, 0);
        });
        getChildren().add(place);
        return place;
    }

    /** Shows a place, or nothing. */
    void show(Optional<CursorPlace.Place> place) {
        shown = place;
        place.ifPresent(now -> {
            String line = texts.get("value.place", String.valueOf(now.line()));
            button.get()
                    .setText(now.path().map(path -> line + " \u00b7 " + path).orElse(line));
        });
        setNeedsLayout(true);
    }

    /** The width that shows the place uncut. */
    double wholeWidth() {
        Button place = button.get();
        if (place.getSkin() == null) {
            place.applyCss();
        }
        return snapSizeX(place.prefWidth(-1));
    }

    @Override
    protected void layoutChildren() {
        button.ifBuilt().ifPresent(place -> {
            place.setVisible(shown.isPresent() && getWidth() >= MIN_WIDTH);
            double width = Math.min(getWidth(), snapSizeX(place.prefWidth(-1)));
            double height = snapSizeY(place.prefHeight(-1));
            place.resizeRelocate(0, Math.floor((getHeight() - height) / 2), width, height);
        });
    }
}
