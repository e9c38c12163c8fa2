package io.e3fx.app.connect.snapshot;

import java.nio.file.Path;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;

/** Accepts a file dropped from another program anywhere in a scene, unless a control handles the drop. */
public final class SnapshotDrop {

    private SnapshotDrop() {}

    /** Makes the scene call {@code open} when a file or directory is dropped on it. */
    public static void install(Scene scene, Consumer<Path> open) {
        scene.addEventHandler(DragEvent.DRAG_OVER, drag -> {
            if (isOneFile(drag) && !drag.isAccepted()) {
                drag.acceptTransferModes(TransferMode.COPY);
            }
        });
        scene.addEventHandler(DragEvent.DRAG_DROPPED, drop -> {
            if (isOneFile(drop) && !drop.isDropCompleted()) {
                open.accept(drop.getDragboard().getFiles().getFirst().toPath());
                drop.setDropCompleted(true);
            }
        });
    }

    private static boolean isOneFile(DragEvent drag) {
        return drag.getGestureSource() == null
                && drag.getDragboard().hasFiles()
                && drag.getDragboard().getFiles().size() == 1;
    }
}
