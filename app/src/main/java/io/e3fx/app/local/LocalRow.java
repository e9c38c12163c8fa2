package io.e3fx.app.local;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.ClusterRow;
import io.e3fx.app.ui.ConnectionTags;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.ClusterSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Home's row of one local cluster. Until a cluster or a saved connection exists, it is the large Start card. */
public final class LocalRow extends VBox implements AutoCloseable {

    /** The actions that need a tab or a dialog. */
    public interface Actions {
        /** Starts what is missing, and shows the cluster. */
        void start(LocalViewModel cluster);

        void show(LocalViewModel cluster);

        /** Stops all members, after asking if the cluster is production. */
        void stop(LocalViewModel cluster);

        ObservableValue<Boolean> isProduction(LocalViewModel cluster);

        void showTerminalCommands(LocalViewModel cluster);

        void showSharedAddress(LocalViewModel cluster);

        void configure(LocalViewModel cluster);

        /** Opens the cluster's tab, and asks there whether to reclaim its space. */
        void reclaimSpace(LocalViewModel cluster);

        /** Offers free ports, and restarts the cluster on them. */
        void move(LocalViewModel cluster);

        /** Deletes the data, after asking. A running cluster starts again. */
        void reset(LocalViewModel cluster);

        /** Deletes the cluster with its data, after asking. */
        void delete(LocalViewModel cluster);
    }

    private final LocalViewModel model;
    private final Texts texts;
    private final ObservableValue<Boolean> isOnlyCluster;
    private final ClusterStateLabel state;
    private final ClusterRow row;
    private final HBox invitation;
    private final Label exposure = Nodes.paragraph("", "home-exposure");
    private final Banner banner = new Banner();
    private final Button start;
    private final Button cancel;
    private final Button closeButton;
    private final Button open;
    private final Button stop;
    private final Button move;
    private final Button sharedAddress;
    private final MenuItem terminal;
    private final MenuItem startAll;
    private final MenuItem settings;
    private final MenuItem reclaim;
    private final MenuItem reset;
    private final MenuItem delete;
    private final Subscriptions subscriptions = new Subscriptions();

    /** Whether the cluster did not exist before the pending request. The layout stays until that has ended. */
    private boolean isNew = true;

    private boolean holdsHeight;

    /**
     * Creates the row.
     *
     * @param copy copies endpoints to the clipboard
     */
    public LocalRow(
            LocalViewModel model,
            ObservableValue<Boolean> isOnlyCluster,
            Actions actions,
            Consumer<String> copy,
            Background background,
            Texts texts) {
        this.model = model;
        this.isOnlyCluster = isOnlyCluster;
        this.texts = texts;
        getStyleClass().addAll("home-entry", "local-row");
        state = new ClusterStateLabel(texts);
        Node tags = new ConnectionTags(actions.isProduction(model), new SimpleBooleanProperty(), texts);
        DiskSizeLabel size = new DiskSizeLabel(model, background, texts);
        subscriptions.add(size::close);
        row = new ClusterRow(
                model.name(), Nodes.row("connection-tags", state, tags, size), _ -> copyEndpoints(copy), texts);
        row.setMark(state.mark());
        start = button("start", "local.start", () -> actions.start(model));
        open = button("show", "welcome.open", () -> actions.show(model));
        stop = button("stop", "local.stop", () -> actions.stop(model), Styles.FLAT);
        cancel = button("cancel", "local.cancel", model::stop, Styles.FLAT);
        closeButton = button("close", "local.forget", model::dismissFailure, Styles.FLAT);
        move = button("move", "local.move", () -> actions.move(model), Styles.SMALL);
        sharedAddress = button("address", "share.address", () -> actions.showSharedAddress(model), Styles.SMALL);
        row.setButtons(List.of(start, open), List.of(stop, cancel, closeButton));

        terminal = item("terminal", "menu.terminal", actions::showTerminalCommands);
        startAll = item("start-all", "local.startAll", actions::start);
        settings = item("settings", "localClusters.settings", actions::configure);
        reclaim = item("reclaim", "menu.reclaimSpace", actions::reclaimSpace);
        reset = item("reset", "localClusters.reset", actions::reset);
        delete = item("delete", "localClusters.delete", actions::delete);
        KeepRunningItem keepRunning = new KeepRunningItem(model, texts);
        keepRunning.setId(id("keep"));
        row.menu().setId(id("menu"));
        row.menu().getItems().addAll(terminal, new SeparatorMenuItem(), startAll, keepRunning, settings);
        row.menu().getItems().addAll(new SeparatorMenuItem(), reclaim, reset, delete);

        invitation = Nodes.head(
                Icon.CLUSTER,
                new VBox(
                        Nodes.label(texts.get("local.title"), "choice-title"),
                        Nodes.paragraph(texts.get("local.subtitle"), "remark")));
        Tooltip data = new Tooltip(
                texts.get("local.fact.data", abbreviate(model.folder(), Path.of(System.getProperty("user.home")))));
        Tooltip.install(invitation, data);
        state.setTooltip(data);
        exposure.setGraphic(Icon.WARNING.view());
        getChildren().addAll(invitation, row, Nodes.row("connect-row", exposure, sharedAddress), banner);
        subscriptions.onChange(
                this::show, isOnlyCluster, model.stateProperty(), model.pendingProperty(), model.failureProperty());
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Postpones a warning that the user has not caused, while it would move the row under the pointer. */
    public void holdHeight(boolean holds) {
        if (holds != holdsHeight) {
            holdsHeight = holds;
            show();
        }
    }

    private String id(String action) {
        return action + "-local" + (model.isDefault() ? "" : "-" + model.name());
    }

    private Button button(String action, String textKey, Runnable run, String... styleClasses) {
        Button button = Nodes.button(texts.get(textKey), run, styleClasses);
        button.setId(id(action));
        button.accessibleTextProperty().bind(button.textProperty().map(text -> text + " " + model.name()));
        return Nodes.unshrinkable(button);
    }

    private MenuItem item(String action, String textKey, Consumer<LocalViewModel> run) {
        MenuItem item = Nodes.menuItem(texts.get(textKey), () -> run.accept(model));
        item.setId(id(action));
        return item;
    }

    static String abbreviate(Path folder, Path home) {
        return (folder.startsWith(home) ? Path.of("~").resolve(home.relativize(folder)) : folder).toString();
    }

    private void show() {
        Optional<Node> focused = Optional.ofNullable(getScene())
                .map(Scene::getFocusOwner)
                .filter(List.<Node>of(this, start, open, stop, cancel, closeButton)::contains);
        boolean hasFailedToStart = model.hasFailedToStart();
        if (model.pendingProperty().get() == LocalViewModel.Pending.NONE) {
            isNew = !model.state().exists();
        }
        boolean isInvitation = isNew && isOnlyCluster.getValue();
        Nodes.show(invitation, isInvitation);
        Nodes.toggleStyleClass(this, "invitation", isInvitation);
        Nodes.toggleStyleClass(start, Styles.ACCENT, isInvitation);
        row.setButtonsOnly(isInvitation);
        state.show(model.state(), model.pendingProperty().get());
        showButtons(hasFailedToStart);
        showMenu();
        showAddress();
        showProblems(hasFailedToStart);
        focused.ifPresent(this::keepFocus);
    }

    private void showButtons(boolean hasFailedToStart) {
        boolean offersStart = model.isStopped() || model.isStarting();
        Nodes.show(start, offersStart && !(model.state() instanceof LocalState.Corrupt));
        start.setDisable(model.isStarting());
        start.setText(texts.get(hasFailedToStart ? "local.again" : "local.start"));
        Nodes.show(cancel, model.isStarting());
        Nodes.show(closeButton, hasFailedToStart);
        for (Button button : List.of(open, stop)) {
            Nodes.show(button, !offersStart);
            button.setDisable(model.pendingProperty().get() == LocalViewModel.Pending.STOP);
        }
    }

    /** Items are disabled and not hidden, so that an open menu keeps its layout. */
    private void showMenu() {
        LocalState now = model.state();
        // The port of a stopped cluster may belong to another server.
        terminal.setDisable(now.runningEndpoint().isEmpty() || now.connection().isEmpty());
        startAll.setDisable(!isUsable(open) || now.is(ClusterSummary.Condition.RUNNING));
        reclaim.setDisable(terminal.isDisable() || model.isStarting());
        reset.setDisable(!model.canReset());
        settings.setDisable(!(now instanceof LocalState.Present));
        delete.setDisable(!now.exists() || !model.isStopped());
        String label = texts.get("localClusters.delete");
        delete.setText(model.isStopped() ? label : texts.get("local.stopFirst", label));
    }

    private void copyEndpoints(Consumer<String> copy) {
        model.findOwnEndpoints(own -> {
            if (own.isEmpty()) {
                Nodes.show(move, true);
                banner.display(Banner.Tone.WARNING, texts.get("local.attention"), texts.get("local.portsTaken"), move);
            } else {
                copy.accept(join(own));
            }
        });
    }

    private static String join(List<Endpoint> endpoints) {
        return Endpoint.formatList(endpoints);
    }

    private void showAddress() {
        LocalState now = model.state();
        String endpoints = join(now.connectionEndpoints());
        row.setAddress(ClusterRow.firstAddress(endpoints), endpoints);
        Optional<String> exposed = new ClusterTexts(texts).exposure(now.settings());
        exposure.setText(exposed.orElse(""));
        Nodes.show(exposure.getParent(), exposed.isPresent());
    }

    /** If the focused button becomes unusable, focuses Start, Open or the row itself, but never Cancel or Stop. */
    private void keepFocus(Node focused) {
        if (equals(focused) || !isUsable(focused)) {
            Stream.<Node>of(open, start)
                    .filter(LocalRow::isUsable)
                    .findFirst()
                    .orElse(this)
                    .requestFocus();
        }
    }

    private static boolean isUsable(Node button) {
        return button.isVisible() && !button.isDisabled();
    }

    private void showProblems(boolean hasFailedToStart) {
        boolean followsRequest = model.failureProperty().get().isPresent()
                || model.pendingProperty().get() != LocalViewModel.Pending.NONE;
        if (holdsHeight && !followsRequest) {
            return;
        }
        String problems = String.join("\n", model.problems());
        Nodes.show(move, model.hasBusyPort());
        if (problems.isEmpty()) {
            banner.hide();
        } else if (hasFailedToStart) {
            banner.display(Banner.Tone.DANGER, texts.get("local.failed"), problems, move);
        } else {
            banner.display(Banner.Tone.WARNING, texts.get("local.attention"), problems, move);
        }
    }
}
