package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Poll;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.files.Folders;
import io.e3fx.text.Sizes;
import java.nio.file.Path;
import java.time.Duration;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;

/** The size of a local cluster's folder. It is measured rarely, and only while the label is on screen. */
final class DiskSizeLabel extends Label implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Subscriptions subscriptions = new Subscriptions();

    DiskSizeLabel(LocalViewModel cluster, Background background, Texts texts) {
        getStyleClass().addAll("remark", "home-size");
        setMinWidth(USE_PREF_SIZE);
        Path folder = cluster.folder();
        Poll<Long> poll = new Poll<>(background, _ -> INTERVAL, () -> () -> Folders.sizeBytes(folder));
        subscriptions.add(poll::close);
        subscriptions.watch(
                poll.valueProperty(),
                size -> setText(size.map(bytes -> texts.get("localClusters.size", Sizes.text(bytes)))
                        .orElse("")));
        Nodes.shownWhen(this, cluster.stateProperty().map(LocalState::exists));
        ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
        // A start, a stop and a reset change the size, so the poll starts over after each.
        subscriptions.onChange(
                () -> poll.activeProperty()
                        .set(isOnScreen.getValue() && cluster.pendingProperty().get() == LocalViewModel.Pending.NONE),
                isOnScreen,
                cluster.pendingProperty());
    }

    @Override
    public void close() {
        subscriptions.close();
    }
}
