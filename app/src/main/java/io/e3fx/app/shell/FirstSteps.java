package io.e3fx.app.shell;

import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.local.LocalState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Example commands for a local cluster, which need not be running yet. */
final class FirstSteps extends VBox {
    private final Texts texts;
    private final Consumer<String> copy;

    FirstSteps(Texts texts, Consumer<String> copy) {
        this.texts = texts;
        this.copy = copy;
        getStyleClass().add("first-steps");
    }

    /** Addresses the first member that is up, or else the first member. */
    static RequestText target(LocalState state) {
        Endpoint member = state.members().stream()
                .filter(observed -> observed.state() instanceof ProcessState.Up)
                .map(observed -> observed.member().endpoint())
                .findFirst()
                .orElse(state.endpoints().getFirst());
        return state.connection()
                .map(connection -> RequestText.to(connection, member))
                .orElseGet(() -> new RequestText(member));
    }

    void show(RequestText target) {
        getChildren().setAll(Nodes.label(texts.get("steps.title"), "section-title"));
        for (ApiVersion api : List.of(ApiVersion.V3, ApiVersion.V2)) {
            getChildren().add(Nodes.label(texts.get("steps." + api.name()), "steps-api"));
            for (String line : QuickStartCommands.lines(api, target)) {
                getChildren().add(command(line));
            }
        }
    }

    private HBox command(String line) {
        Label code = Nodes.grow(Nodes.paragraph(line, "command-text"));
        code.setMaxWidth(Double.MAX_VALUE);
        return Nodes.row(
                "command",
                code,
                Nodes.iconButton(Icon.COPY, texts.get("details.curl.copy", line), () -> copy.accept(line)));
    }
}
