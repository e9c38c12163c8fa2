package io.e3fx.app;

import atlantafx.base.controls.Notification;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.stage.Window;

/** Records toasts. They disappear after 3 s, so a test that polls for one on a busy machine can miss it. */
public final class ToastLog {
    private final Set<String> messages = ConcurrentHashMap.newKeySet();

    /** Starts recording the toasts of the open windows. Call it on the FX thread. */
    public ToastLog() {
        for (Window window : Window.getWindows()) {
            if (window.getScene().lookup(".toasts") instanceof Pane pane) {
                ObservableList<Node> toasts = pane.getChildren();
                toasts.subscribe(() -> record(toasts));
                record(toasts);
            }
        }
    }

    public boolean contains(String text) {
        return messages.stream().anyMatch(message -> message.contains(text));
    }

    private void record(List<Node> toasts) {
        toasts.forEach(toast -> messages.add(((Notification) toast).getMessage()));
    }
}
