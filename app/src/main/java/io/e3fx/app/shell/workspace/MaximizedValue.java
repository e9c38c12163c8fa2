package io.e3fx.app.shell.workspace;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Drawer;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Slot;
import java.util.Set;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.scene.Node;

/** Gives the editor the place of the tree, the key tabs, Details and the drawer, and takes it back. Confined to the FX thread. */
final class MaximizedValue {

    private static final Set<AppCommand> ON_HIDDEN_PARTS =
            Set.of(AppCommand.GO_TO, AppCommand.SHOW_ONLY, AppCommand.FOCUS_TREE, AppCommand.FOCUS_MEMBERS);

    private final Slot slot;
    private final KeysSplit split;
    private final CenterPane center;
    private final Node tabs;
    private final Drawer drawer;
    private final ReadOnlyBooleanWrapper isOn = new ReadOnlyBooleanWrapper();
    private boolean hadDrawer;

    MaximizedValue(Slot slot, KeysSplit split, CenterPane center, Drawer drawer) {
        this.slot = slot;
        this.split = split;
        this.center = center;
        tabs = center.getTop();
        this.drawer = drawer;
    }

    ReadOnlyBooleanProperty onProperty() {
        return isOn.getReadOnlyProperty();
    }

    void toggle() {
        if (isOn.get()) {
            restore();
        } else if (slot.shows(split)) {
            maximize();
        }
        center.focusValue();
    }

    /** Restores the page if the command acts on a part that is hidden. */
    void prepareFor(AppCommand command) {
        if (command.place() == AppCommand.Place.FIND || ON_HIDDEN_PARTS.contains(command)) {
            restore();
        }
    }

    private void maximize() {
        hadDrawer = drawer.isOpen();
        drawer.close();
        split.setCenter(null);
        slot.show(center);
        show(true);
    }

    void restore() {
        if (!isOn.get()) {
            return;
        }
        boolean hadFocus = Nodes.ownsFocus(center);
        slot.show(split);
        split.setCenter(center);
        show(false);
        if (hadDrawer) {
            drawer.reopen();
        }
        if (hadFocus) {
            center.focusValue();
        }
    }

    private void show(boolean isMaximized) {
        // The tabs own their visibility.
        center.setTop(isMaximized ? null : tabs);
        isOn.set(isMaximized);
    }
}
