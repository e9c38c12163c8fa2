package io.e3fx.app.local;

import io.e3fx.app.ui.Texts;
import javafx.scene.control.CheckMenuItem;

/** The menu item that keeps a local cluster running after the app exits. */
final class KeepRunningItem extends CheckMenuItem {

    KeepRunningItem(LocalViewModel cluster, Texts texts) {
        super(texts.get("menu.keepRunning"));
        setOnAction(_ -> {
            // The click has toggled the check mark, so reset it. It is updated from the model once the change has
            // succeeded.
            setSelected(cluster.keepsRunning());
            cluster.toggleKeepRunning();
        });
        cluster.observe(LocalViewModel::keepsRunning).subscribe(this::setSelected);
        cluster.observe(LocalViewModel::canToggleKeepRunning).subscribe(can -> setDisable(!can));
    }
}
