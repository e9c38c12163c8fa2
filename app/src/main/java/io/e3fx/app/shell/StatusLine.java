package io.e3fx.app.shell;

import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.members.MemberData;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import org.controlsfx.control.StatusBar;

/** The status bar: the connection state, the member being read from, and the current revision. */
final class StatusLine {

    private final PageContext context;
    private final StatusBar bar = new StatusBar();
    private final StackPane light = new StackPane();
    private final Label word = Nodes.label("", "status-word");
    private final Label endpoint = Nodes.label("", "status-text");
    private final Label etcdIndex = Nodes.label("", "status-text");
    private final Label drafts = Nodes.label("", "status-text");
    private Optional<ConnectionStatus.State> shownState = Optional.empty();

    StatusLine(PageContext context) {
        this.context = context;
        bar.setText("");
        bar.getStyleClass().add("status-line");
        light.getStyleClass().add("status-light");
        word.setId("status-word");
        etcdIndex.setId("status-index");
        HBox left = new HBox(light, word, endpoint);
        left.setAlignment(Pos.CENTER_LEFT);
        left.getStyleClass().add("status-group");
        HBox right = new HBox(drafts, etcdIndex);
        right.setAlignment(Pos.CENTER_RIGHT);
        right.getStyleClass().add("status-group");
        bar.getLeftItems().add(left);
        bar.getRightItems().add(right);
    }

    StatusBar bar() {
        return bar;
    }

    void show(Optional<Workspace> workspace) {
        Texts texts = workspace.map(Workspace::texts).orElse(context.texts());
        boolean isSnapshot = workspace.filter(Workspace::isSnapshot).isPresent();
        Nodes.show(endpoint, workspace.isPresent() && !isSnapshot);
        Nodes.show(light, !isSnapshot);
        Nodes.show(etcdIndex, workspace.isPresent());
        if (workspace.isEmpty()) {
            light(Optional.empty());
            word.setText(texts.get("status.none"));
            Nodes.show(drafts, false);
            return;
        }
        ConnectionStatus status = workspace.get().cluster().statusProperty().get();
        Optional<String> problem = workspace.get().cluster().health().criticalProblem();
        boolean isImpaired = status.state() == ConnectionStatus.State.LIVE && problem.isPresent();
        light(Optional.of(isImpaired ? ConnectionStatus.State.OUTDATED : status.state()));
        word.setText(
                isSnapshot
                        ? texts.get("status.snapshot")
                        : switch (status.state()) {
                            case CONNECTING -> texts.get("status.connecting");
                            case CATCHING_UP -> texts.get("status.catchingUp");
                            case LIVE ->
                                problem.map(title -> texts.get("status.liveWithProblem", title))
                                        .orElseGet(() -> texts.get("status.live"));
                            case OUTDATED -> texts.get("status.outdated");
                            case STALE -> texts.get("status.stale", age(status));
                        });
        Optional<MemberData> memberData = workspace.get().memberData();
        endpoint.setText(memberData
                .map(MemberData::endpoint)
                .or(status::endpoint)
                .filter(_ -> !isSnapshot)
                .map(from ->
                        texts.get("status.endpoint", workspace.get().cluster().memberName(from), from))
                .map(text -> workspace
                        .get()
                        .cluster()
                        .session()
                        .access()
                        .ssh()
                        .map(tunnel -> texts.get("status.viaSsh", text, tunnel.host()))
                        .orElse(text))
                .orElse(""));
        etcdIndex.setText(texts.get(
                "status.etcdIndex",
                Texts.number(memberData.map(MemberData::revision).orElse(status.etcdIndex()))));

        int draftCount = workspace.get().editor().draftKeys().size();
        drafts.setText(texts.get("status.drafts", draftCount));
        Nodes.show(drafts, draftCount > 0);
    }

    private String age(ConnectionStatus status) {
        return status.since()
                .map(since ->
                        Durations.text(Duration.between(since, context.clock().instant())))
                .orElse("");
    }

    private void light(Optional<ConnectionStatus.State> state) {
        if (state.equals(shownState) && !light.getChildren().isEmpty()) {
            return;
        }
        shownState = state;
        light.getStyleClass().removeAll("live", "stale", "connecting");
        Icon icon = Icon.HOME;
        if (state.isPresent()) {
            icon = switch (state.get()) {
                case CONNECTING, CATCHING_UP -> Icon.STARTING;
                case LIVE -> Icon.LIVE;
                case OUTDATED, STALE -> Icon.STALE;
            };
            light.getStyleClass()
                    .add(
                            switch (state.get()) {
                                case CONNECTING, CATCHING_UP -> "connecting";
                                case LIVE -> "live";
                                case OUTDATED, STALE -> "stale";
                            });
        }
        light.getChildren().setAll(icon.view());
    }
}
