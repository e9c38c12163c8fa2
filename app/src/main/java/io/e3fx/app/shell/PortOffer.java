package io.e3fx.app.shell;

import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import javafx.beans.value.ObservableValue;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/**
 * Offers an empty Home's user the program that has etcd's port. It never connects to find out what that is, because
 * a probe can end a port-forward.
 */
final class PortOffer extends VBox implements AutoCloseable {

    static final int PORT = 2379;
    static final String ADDRESS = "http://127.0.0.1:" + PORT;

    private final LocalClusters clusters;
    private final PageContext context;
    private final Banner banner = new Banner();
    private final Button connect;
    private final Latest check;
    private final Subscriptions subscriptions = new Subscriptions();

    PortOffer(ObservableValue<Boolean> isHomeEmpty, Runnable onConnect, LocalClusters clusters, PageContext context) {
        this.clusters = clusters;
        this.context = context;
        check = new Latest(context.background());
        connect = Nodes.button(context.texts().get("welcome.port.connect", "127.0.0.1:" + PORT), onConnect);
        connect.setId("connect-to-port");
        getChildren().add(banner);
        Nodes.shownWhen(this, isHomeEmpty);
        ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
        // The user starts or ends such a program in another window.
        ObservableValue<Boolean> isActive =
                sceneProperty().flatMap(Scene::windowProperty).flatMap(Window::focusedProperty);
        subscriptions.add(check::cancel);
        subscriptions.onChange(() -> update(isOnScreen.getValue()), isOnScreen, isActive);
    }

    private void update(boolean isOnScreen) {
        if (isOnScreen) {
            check.run(this::isTakenByOtherProgram, this::show);
        } else {
            check.cancel();
            banner.hide();
        }
    }

    /** Blocks. Home may not list a local cluster yet that already has the port. */
    private boolean isTakenByOtherProgram() {
        return clusters.names().isEmpty() && context.environment().hasLocalListener(PORT);
    }

    private void show(boolean isTaken) {
        if (!isTaken) {
            banner.hide();
            return;
        }
        Texts texts = context.texts();
        banner.display(
                Banner.Tone.INFO,
                texts.get("welcome.port", String.valueOf(PORT)),
                texts.get("welcome.port.sentence"),
                connect);
    }

    @Override
    public void close() {
        subscriptions.close();
    }
}
