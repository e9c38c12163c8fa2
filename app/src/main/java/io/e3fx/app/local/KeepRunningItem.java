package io.e3fx.app.local;

import io.e3fx.app.ui.Texts;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.CheckMenuItem;

/** The menu item that keeps a local cluster running after the app exits. */
final class KeepRunningItem extends CheckMenuItem {

    /** The model refers to this value only weakly. */
    private final ObservableValue<Boolean> keepsRunning;

    KeepRunningItem(LocalViewModel cluster, Texts texts) {
        super(texts.get("menu.keepRunning"));
        keepsRunning = cluster.observe(LocalViewModel::keepsRunning);
        setOnAction(_ -> {
            // The click has toggled the check mark, so reset it. It is updated from the model once the change has
            // succeeded.
            setSelected(keepsRunning.getValue());
            cluster.toggleKeepRunning();
        });
        keepsRunning.subscribe(this::setSelected);
        disableProperty().bind(cluster.observe(model -> !model.canToggleKeepRunning()));
    }
}
