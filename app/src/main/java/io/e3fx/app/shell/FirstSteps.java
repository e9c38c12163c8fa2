package io.e3fx.app.shell;

import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.local.LocalState;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Example commands for the first running local cluster. The port of a stopped one may belong to another server. */
final class FirstSteps extends VBox implements AutoCloseable {
    private final Texts texts;
    private final Consumer<String> copy;
    private final Subscriptions subscriptions = new Subscriptions();

    FirstSteps(Texts texts, Consumer<String> copy) {
        this.texts = texts;
        this.copy = copy;
        getStyleClass().add("first-steps");
    }

    /** Keeps the commands up to date with the states of these clusters. */
    void follow(List<LocalViewModel> clusters) {
        subscriptions.close();
        for (LocalViewModel cluster : clusters) {
            subscriptions.watch(cluster.stateProperty().map(FirstSteps::target), _ -> showFirstRunning(clusters));
        }
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Addresses the first member that is up. */
    private static Optional<RequestText> target(LocalState state) {
        return state.members().stream()
                .filter(observed -> observed.state() instanceof ProcessState.Up)
                .map(observed -> observed.member().endpoint())
                .findFirst()
                .flatMap(member -> state.connection().map(connection -> RequestText.to(connection, member)));
    }

    private void showFirstRunning(List<LocalViewModel> clusters) {
        for (LocalViewModel cluster : clusters) {
            Optional<RequestText> target = target(cluster.state());
            if (target.isPresent()) {
                show(cluster.name(), target.get());
                return;
            }
        }
        getChildren().clear();
    }

    private void show(String cluster, RequestText target) {
        getChildren().setAll(Nodes.label(texts.get("steps.title", cluster), "section-title"));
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
