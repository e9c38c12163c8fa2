package io.e3fx.app.shell;

import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;

/** The status bar: the connection state, then the tab's banner if it has one, or else the member being read from. */
final class StatusLine {

    private final PageContext context;
    private final IconView icon = new IconView(Icon.HOME);
    private final HBox light = Nodes.row("status-light", icon);
    private final Label word = Nodes.label("", "status-word");
    private final Label endpoint = Nodes.label("", "status-text");

    private final BorderPane slot = new BorderPane();
    private final HBox bar = Nodes.row("status-line", light, word, endpoint, Nodes.grow(slot));

    StatusLine(PageContext context) {
        this.context = context;
        word.setId("status-word");
        word.setMinWidth(Label.USE_PREF_SIZE);
        Nodes.shownWhen(
                endpoint,
                slot.centerProperty()
                        .flatMap(Node::visibleProperty)
                        .map(hasBanner -> !hasBanner)
                        .orElse(false));
    }

    HBox bar() {
        return bar;
    }

    void show(Optional<Workspace> workspace) {
        slot.setCenter(workspace.map(Workspace::banners).orElse(null));
        workspace.ifPresentOrElse(this::showCluster, () -> state(Icon.HOME, "status.none"));
    }

    private void showCluster(Workspace workspace) {
        Texts texts = workspace.texts();
        ClusterViewModel cluster = workspace.cluster();
        ConnectionStatus status = cluster.statusProperty().get();
        if (workspace.isSnapshot()) {
            state(Icon.BOOK, "status.snapshot");
        } else {
            switch (status.state()) {
                case CONNECTING -> state(Icon.STARTING, "status.connecting");
                case CATCHING_UP -> state(Icon.STARTING, "status.catchingUp");
                case LIVE -> showLive(cluster);
                case OUTDATED -> state(Icon.STALE, "status.outdated");
                case STALE -> state(Icon.STALE, "status.stale", age(status));
            }
        }
        endpoint.setText(status.endpoint()
                .filter(_ -> !workspace.isSnapshot())
                .map(from -> texts.get("status.endpoint", cluster.memberName(from), from))
                .map(text -> cluster.session()
                        .access()
                        .ssh()
                        .map(tunnel -> texts.get("status.viaSsh", text, tunnel.host()))
                        .orElse(text))
                .orElse(""));
    }

    private void showLive(ClusterViewModel cluster) {
        if (cluster.source().isPast()) {
            state(Icon.HISTORY, "status.past");
        } else if (cluster.health().criticalProblem().isPresent()) {
            state(Icon.STALE, "status.liveWithProblem");
        } else {
            state(Icon.LIVE, "status.live");
        }
    }

    private String age(ConnectionStatus status) {
        return status.since()
                .map(since ->
                        Durations.text(Duration.between(since, context.clock().instant())))
                .orElse("");
    }

    private void state(Icon shown, String text, Object... arguments) {
        icon.show(shown);
        Nodes.style(light, "live", shown == Icon.LIVE);
        Nodes.style(light, "stale", shown == Icon.STALE);
        Nodes.style(light, "connecting", shown == Icon.STARTING);
        word.setText(context.texts().get(text, arguments));
    }
}
