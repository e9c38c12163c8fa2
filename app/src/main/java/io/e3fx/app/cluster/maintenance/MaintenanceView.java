package io.e3fx.app.cluster.maintenance;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Progress;
import io.e3fx.app.session.maintenance.ClusterMaintenance.MemberReport;
import io.e3fx.app.session.maintenance.ClusterMaintenance.Overview;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Shows each member's database size and quota, with buttons for the maintenance operations. */
public final class MaintenanceView extends BorderPane implements AutoCloseable {

    private static final String NOTHING = "\u2013";

    private final MaintenanceViewModel model;
    private final ObservableValue<Boolean> isReadOnly;
    private final Texts texts;
    private final Banner denial = new Banner();
    private final Map<Action, Button> buttons = new EnumMap<>(Action.class);
    private final TableView<MemberReport> table = new TableView<>();
    private final ProgressBar bar = new ProgressBar();
    private final Label state = Nodes.label("", "footer-text");
    private final Button cancel;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the view. The model polls the members while the view is in a scene.
     *
     * @param confirm opens the dialog for an operation
     */
    public MaintenanceView(
            MaintenanceViewModel model, ObservableValue<Boolean> isReadOnly, Consumer<Action> confirm, Texts texts) {
        this.model = model;
        this.isReadOnly = isReadOnly;
        this.texts = texts;
        getStyleClass().add("maintenance");
        HBox actions = new HBox();
        actions.setAlignment(Pos.CENTER_LEFT);
        actions.getStyleClass().add("tool-head");
        for (Action action : Action.values()) {
            Button button =
                    Nodes.button(icon(action), texts.get("maintenance." + action), () -> confirm.accept(action));
            button.setId("maintenance-" + action);
            button.setMinWidth(USE_PREF_SIZE);
            buttons.put(action, button);
            actions.getChildren().add(button);
        }
        denial.setId("maintenance-denial");
        buildTable();
        cancel = Nodes.button(Icon.STOP, texts.get("maintenance.end"), model::cancel, Styles.SMALL);
        cancel.setId("maintenance-end");
        cancel.setMinWidth(USE_PREF_SIZE);
        state.setId("maintenance-state");
        state.setWrapText(true);
        HBox.setHgrow(state, Priority.ALWAYS);
        HBox footer = new HBox(bar, state, cancel);
        footer.getStyleClass().add("pane-footer");
        setMinHeight(0);
        setTop(new VBox(actions, denial));
        setCenter(table);
        setBottom(footer);
        subscriptions.add(sceneProperty().subscribe(scene -> model.watch(scene != null)));
        subscriptions.add(model.overviewProperty().subscribe(this::show));
        subscriptions.add(model.progressProperty().subscribe(this::show));
        subscriptions.add(model.outcomeProperty()
                .subscribe(_ -> show(model.progressProperty().get())));
        subscriptions.add(isReadOnly.subscribe(_ -> showPossible()));
    }

    @Override
    public void close() {
        subscriptions.close();
        model.close();
    }

    private static Icon icon(Action action) {
        return switch (action) {
            case RECLAIM -> Icon.REFRESH;
            case COMPACT -> Icon.MINIFY;
            case DEFRAGMENT -> Icon.PRETTY_PRINT;
            case SNAPSHOT -> Icon.SAVE;
            case MOVE_LEADER -> Icon.LEADER;
            case DISARM -> Icon.WARNING;
        };
    }

    private void buildTable() {
        table.setId("maintenance-members");
        table.setAccessibleText(texts.get("maintenance.accessible"));
        table.getStyleClass().add(Styles.DENSE);
        table.setPlaceholder(Nodes.label(texts.get("members.asking"), "remark"));
        table.getColumns().add(column("member", 160, report -> report.member().name()));
        table.getColumns().add(column("role", 140, this::role));
        table.getColumns().add(column("version", 100, report -> of(report, Maintenance.Status::version)));
        table.getColumns().add(column("bytes", 140, report -> of(report, one -> Sizes.text(one.bytes()))));
        table.getColumns().add(column("inUse", 140, report -> of(report, one -> Sizes.text(one.bytesInUse()))));
        table.getColumns().add(column("quota", 200, this::quota));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
    }

    private TableColumn<MemberReport, String> column(String name, double width, Function<MemberReport, String> text) {
        TableColumn<MemberReport, String> column = new TableColumn<>(texts.get("maintenance.column." + name));
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(row -> new ReadOnlyStringWrapper(text.apply(row.getValue())));
        return column;
    }

    private static String of(MemberReport report, Function<Maintenance.Status, String> text) {
        return report.status().map(text).orElse(NOTHING);
    }

    private String quota(MemberReport report) {
        OptionalLong quota = report.quotaBytes();
        if (quota.isEmpty()) {
            return of(report, _ -> texts.get("maintenance.quota.unknown"));
        }
        return quota.getAsLong() == Long.MAX_VALUE
                ? texts.get("maintenance.quota.none")
                : Sizes.text(quota.getAsLong());
    }

    private String role(MemberReport report) {
        boolean isLearner =
                report.status().filter(Maintenance.Status::isLearner).isPresent();
        return isLearner ? texts.get("maintenance.learner") : model.role(report.member());
    }

    private void show(Overview overview) {
        int selected = table.getSelectionModel().getSelectedIndex();
        table.getItems().setAll(overview.members());
        table.getSelectionModel().select(selected);
        showDenial(overview);
        showPossible();
    }

    private void showDenial(Overview overview) {
        if (overview.isRejected()) {
            denial.display(
                    Banner.Tone.INFO, texts.get("maintenance.refused"), texts.get("maintenance.refused.sentence"));
        } else {
            denial.hide();
        }
    }

    private void showPossible() {
        buttons.forEach((action, button) ->
                button.setDisable(!model.isPossible(action) || (isReadOnly.getValue() && !action.isRead())));
    }

    private void show(Optional<Progress> progress) {
        boolean hasSteps = progress.filter(now -> now.action().hasSteps()).isPresent();
        Nodes.show(bar, hasSteps);
        Nodes.show(cancel, hasSteps);
        state.setText(progress.map(this::describe)
                .orElseGet(() -> model.outcomeProperty().get().isEmpty()
                        ? texts.get("maintenance.remark")
                        : model.outcomeProperty().get()));
        progress.ifPresent(now -> {
            bar.setProgress(now.share());
            cancel.setDisable(now.isCancelling());
        });
        showPossible();
    }

    private String describe(Progress now) {
        if (now.isCancelling()) {
            return texts.get("tasks.ending");
        }
        return now.member().isEmpty()
                ? texts.get("tasks.working")
                : texts.get("maintenance." + now.action() + ".working", now.member());
    }
}
