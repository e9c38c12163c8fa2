package io.e3fx.app.cluster.maintenance;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Progress;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The buttons that save a snapshot and restore keys from one, and the menu of the other maintenance operations. */
public final class MaintenanceView extends HBox {

    private final MaintenanceViewModel model;
    private final Controls ui;
    private final Map<Action, BooleanProperty> disabled = new EnumMap<>(Action.class);
    private final ProgressBar bar = new ProgressBar();
    private final Label restriction;
    private final Label operation;
    private final Label state;
    private final Label finished;
    private final Button cancel;
    private final Button copy;
    private final Button dismiss;
    private final Node footer;

    MaintenanceView(
            MaintenanceViewModel model,
            Consumer<Action> confirm,
            Button restore,
            Consumer<String> copyResult,
            Controls ui) {
        this.model = model;
        this.ui = ui;
        Button snapshot = ui.button(Action.SNAPSHOT.name(), () -> confirm.accept(Action.SNAPSHOT));
        disabled.put(Action.SNAPSHOT, snapshot.disableProperty());
        MenuButton menu = ui.named("title", new MenuButton(), Styles.SMALL);
        for (Action action : Action.values()) {
            if (action != Action.SNAPSHOT) {
                MenuItem item = Nodes.menuItem(ui.text(action.name()), () -> confirm.accept(action));
                item.setId("maintenance-" + action);
                disabled.put(action, item.disableProperty());
                menu.getItems().add(item);
            }
        }
        restriction = ui.label("restriction", "remark");
        getStyleClass().add("overview-actions");
        getChildren().addAll(snapshot, restore, menu);
        operation = ui.label("operation", "section-title");
        state = ui.label("state");
        finished = ui.label("finished", "remark");
        finished.setMinWidth(USE_PREF_SIZE);
        cancel = ui.button("end", Icon.STOP, model::cancel);
        copy = ui.iconButton(
                "copy",
                Icon.COPY,
                () -> copyResult.accept(operation.getText() + "  " + finished.getText() + "\n" + state.getText()));
        dismiss = ui.id(
                "dismiss",
                Nodes.iconButton(
                        Icon.CLOSE,
                        ui.texts().get("notice.close"),
                        () -> {
                            // The button disappears, and JavaFX would focus whatever comes next.
                            menu.requestFocus();
                            model.dismiss();
                        },
                        Styles.SMALL));
        bar.accessibleTextProperty().bind(state.textProperty());
        VBox report = new VBox(Nodes.row("member-title", operation, finished), state);
        footer = Nodes.shownWhen(
                Nodes.row("pane-footer", cancel, bar, Nodes.grow(report), copy, dismiss), state.visibleProperty());
    }

    /**
     * Returns the footer, which shows an operation's progress or the last result. The caller should place it outside
     * the scrolling area.
     */
    public Node footer() {
        return footer;
    }

    /** Returns the line that says why operations are disabled. It is hidden while nothing restricts them. */
    public Node restriction() {
        return restriction;
    }

    ObservableValue<Boolean> enabled(Action action) {
        return Objects.requireNonNull(disabled.get(action)).not();
    }

    /**
     * Enables the possible operations, and shows the progress.
     *
     * @param denial why no operation can run, if that is so
     */
    void update(boolean isReadOnly, Optional<String> denial) {
        disabled.forEach((action, isDisabled) ->
                isDisabled.set(denial.isPresent() || !model.isPossible(action) || (isReadOnly && !action.isRead())));
        restriction.setText(
                denial.orElse(model.members().lacksRole() ? ui.text("denied") : isReadOnly ? ui.text("readOnly") : ""));
        Optional<Progress> progress = model.progressProperty().get();
        boolean hasSteps = progress.filter(now -> now.action().hasSteps()).isPresent();
        Nodes.show(bar, hasSteps);
        Nodes.show(cancel, hasSteps);
        Nodes.show(copy, progress.isEmpty());
        Nodes.show(dismiss, progress.isEmpty());
        operation.setText(model.title());
        state.setText(
                progress.map(this::describe).orElse(model.outcomeProperty().get()));
        progress.ifPresent(now -> {
            bar.setProgress(now.fraction());
            cancel.setDisable(now.isCancelling());
        });
    }

    void showFinishTime(String time) {
        finished.setText(time);
    }

    private String describe(Progress now) {
        if (now.isCancelling()) {
            return ui.texts().get("tasks.ending");
        }
        return now.member().isEmpty() ? ui.text("working") : ui.text(now.action() + ".working", now.member());
    }
}
