package io.e3fx.app.local;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Fills a local cluster's tab with the progress or failure of its start. Follows the cluster only while in a scene. */
public final class StartView extends StackPane {

    private final LocalViewModel model;
    private final Texts texts;
    private final Label title;
    private final VBox members = Nodes.column("start-members");
    private final VBox column = Nodes.column("start-column");
    private final Button cancel;
    private final LocalRow.Actions actions;

    public StartView(LocalViewModel model, LocalRow.Actions actions, Texts texts) {
        this.model = model;
        this.actions = actions;
        this.texts = texts;
        getStyleClass().add("start-view");
        title = Nodes.paragraph(texts.get("local.starting", model.name()), "start-title");
        cancel = button("cancel-start", "local.cancel", model::stop);
        column.setMaxHeight(USE_PREF_SIZE);
        getChildren().add(column);

        ObservableValue<Boolean> isInScene = sceneProperty().map(_ -> true).orElse(false);
        model.progressProperty().when(isInScene).subscribe(this::showMembers);
        model.pendingProperty().when(isInScene).subscribe(_ -> show());
    }

    private void show() {
        cancel.setDisable(!model.isStarting());
        Nodes.toggleStyleClass(column, "failed", model.hasFailedToStart());
        if (model.hasFailedToStart()) {
            showFailure();
        } else if (!column.getChildren().contains(members)) {
            column.getChildren().setAll(title, members, cancel);
        }
    }

    private void showFailure() {
        Banner cause = new Banner();
        cause.display(Banner.Tone.DANGER, texts.get("local.failed"), String.join("\n", model.problems()));
        Button retry = button("retry-start", "local.again", () -> actions.start(model), Styles.ACCENT);
        Button move = button("move-start", "local.move", () -> actions.move(model));
        Button close = button("close-start", "local.forget", model::dismissFailure, Styles.FLAT);
        Nodes.show(move, model.hasBusyPort());
        column.getChildren().setAll(cause, Nodes.row("start-buttons", retry, move, close));
        if (isFocused()) {
            retry.requestFocus();
        }
    }

    private Button button(String id, String textKey, Runnable action, String... styleClasses) {
        Button button = Nodes.button(texts.get(textKey), action, styleClasses);
        button.setId(id);
        return Nodes.unshrinkable(button);
    }

    private void showMembers(StartProgress progress) {
        List<HBox> rows = progress.steps().stream().map(this::row).toList();
        members.getChildren().setAll(rows);
    }

    private HBox row(StartProgress.Step step) {
        return switch (step.state()) {
            case IN_PROGRESS -> row(step, Icon.STARTING, "step-in-progress");
            case DONE -> row(step, Icon.CHECK, "step-done");
            case FAILED -> row(step, Icon.ERROR, "step-failed");
        };
    }

    private HBox row(StartProgress.Step step, Icon icon, String state) {
        Label name = Nodes.label(step.member());
        name.setAccessibleText(step.member() + ", " + texts.get("check.state." + state));
        HBox row =
                Nodes.row("step", icon.view(), name, Nodes.label(step.endpoint().authority(), "step-details"));
        row.getStyleClass().add(state);
        return row;
    }
}
