package io.e3fx.app.ui;

import javafx.event.ActionEvent;
import javafx.geometry.Bounds;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.stage.Popup;
import javafx.stage.PopupWindow.AnchorLocation;
import org.jspecify.annotations.Nullable;

/** A button that opens a popover. Escape, a click elsewhere, or any action inside closes the popover. */
public final class PopoverButton extends Button {

    private static final double GAP = 6;

    /** A plain popup, because AtlantaFX's Popover opens on a timer thread and needs a compositor for its arrow. */
    private @Nullable Popup popover;

    public PopoverButton(Node content, VPos side) {
        setMinWidth(USE_PREF_SIZE);
        content.getStyleClass().add("popover-body");
        content.addEventFilter(ActionEvent.ACTION, _ -> close());
        setOnAction(_ -> open(content, side));
    }

    public void close() {
        if (popover != null) {
            popover.hide();
        }
    }

    private void open(Node content, VPos side) {
        if (popover == null) {
            popover = new Popup();
            popover.getContent().add(content);
            popover.setAutoHide(true);
            SystemInput.install(popover.getScene());
            popover.setAnchorLocation(
                    side == VPos.TOP ? AnchorLocation.WINDOW_BOTTOM_RIGHT : AnchorLocation.WINDOW_TOP_RIGHT);
            sceneProperty().subscribe((_, _) -> close());
        }
        if (popover.isShowing()) {
            popover.hide();
        } else {
            Bounds button = localToScreen(getLayoutBounds());
            popover.show(this, button.getMaxX(), side == VPos.TOP ? button.getMinY() - GAP : button.getMaxY() + GAP);
        }
    }
}
