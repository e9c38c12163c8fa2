package io.e3fx.app.local;

import io.e3fx.app.ui.Texts;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.CheckMenuItem;

/** The menu item that keeps a local cluster running after the app exits. */
public final class KeepRunningItem extends CheckMenuItem {

    public KeepRunningItem(ObservableValue<LocalViewModel> selected, Texts texts) {
        super(texts.get("local.keep"));
        setId("menu-keep-running");
        setOnAction(_ -> {
            // The click has toggled the check mark, so reset it. It is updated from the model once the change has
            // succeeded.
            setSelected(selected.getValue().keepsRunning());
            selected.getValue().toggleKeepRunning();
        });
        selected.flatMap(cluster -> cluster.observe(LocalViewModel::keepsRunning))
                .subscribe(this::setSelected);
        selected.flatMap(cluster -> cluster.observe(LocalViewModel::canToggleKeepRunning))
                .subscribe(can -> setDisable(!can));
    }
}
