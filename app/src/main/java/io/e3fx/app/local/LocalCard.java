package io.e3fx.app.local;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Home's card of one local cluster. Until the default cluster exists, its card invites the user to start one. */
public final class LocalCard extends VBox implements AutoCloseable {

    /** The actions that need a tab or a dialog. */
    public interface Actions {
        /** Starts what is missing, and shows the cluster. */
        void start(LocalViewModel cluster);

        void show(LocalViewModel cluster);

        void configure(LocalViewModel cluster);

        /** Offers free ports, and restarts the cluster on them. */
        void move(LocalViewModel cluster);

        /** Deletes the data, after asking. A running cluster starts again. */
        void reset(LocalViewModel cluster);

        /** Deletes the cluster with its data, after asking. */
        void delete(LocalViewModel cluster);
    }

    private final LocalViewModel model;
    private final Texts texts;
    private final Label title = Nodes.label("", "choice-title");
    private final ClusterStateLabel state;
    private final Label portsText = fact(Icon.LINK, "");
    private final Label data;
    private final Label reach = fact(Icon.CHECK, "");
    private final VBox facts = Nodes.column("choice-facts");
    private final VBox steps = Nodes.column("steps");
    private final Banner banner = new Banner();
    private final CheckBox keepRunning;
    private final Button start;
    private final Button cancel;
    private final Button closeButton;
    private final Button show;
    private final Button stop;
    private final Button settings;
    private final Button move;
    private final Button reset;
    private final Button delete;
    private final FlowPane buttons = new FlowPane();
    private final Subscriptions subscriptions = new Subscriptions();

    public LocalCard(LocalViewModel model, Actions actions, Texts texts) {
        this.model = model;
        this.texts = texts;
        state = new ClusterStateLabel(texts);
        getStyleClass().addAll("choice-card", "local-card");
        start = named("start", Nodes.button(Icon.START, texts.get("local.start"), () -> actions.start(model)));
        show = named(
                "show", Nodes.button(Icon.CLUSTER, texts.get("local.open"), () -> actions.show(model), Styles.ACCENT));
        stop = named("stop", Nodes.button(Icon.STOP, texts.get("local.stop"), model::stop));
        cancel = named("cancel", Nodes.button(Icon.CLOSE, texts.get("local.cancel"), model::stop));
        closeButton = named("close", Nodes.button(Icon.CLOSE, texts.get("local.forget"), model::dismissFailure));
        move = named("move", Nodes.button(texts.get("local.move"), () -> actions.move(model), Styles.SMALL));
        settings = named(
                "settings",
                Nodes.button(texts.get("localClusters.settings"), () -> actions.configure(model), Styles.SMALL));
        reset = named(
                "reset", Nodes.button(texts.get("localClusters.reset"), () -> actions.reset(model), Styles.SMALL));
        delete = named(
                "delete", Nodes.button(texts.get("localClusters.delete"), () -> actions.delete(model), Styles.SMALL));
        List.of(cancel, stop, delete).forEach(Nodes::ignoreDoubleClicks);
        keepRunning = named("keep", new CheckBox(texts.get("local.keep")));
        keepRunning.setOnAction(_ -> {
            // Revert the check mark that the click has toggled. The model updates it once the change has succeeded.
            keepRunning.setSelected(model.keepsRunning());
            model.toggleKeepRunning();
        });
        HBox head = Nodes.head(Icon.CLUSTER, Nodes.grow(new VBox(Nodes.truncating(title), state)));
        head.getChildren().add(Nodes.row("choice-buttons", settings, delete, reset));
        data = Nodes.truncating(fact(
                Icon.SAVE,
                texts.get("local.fact.data", abbreviate(model.folder(), Path.of(System.getProperty("user.home"))))));
        data.setWrapText(false);
        data.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Tooltip.install(head, new Tooltip(data.getText()));
        facts.getChildren().addAll(portsText, data, reach, keepRunning);
        buttons.getChildren().addAll(show, stop, start, cancel, closeButton);
        buttons.getStyleClass().add("choice-buttons");
        buttons.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(head, facts, steps, banner, buttons);
        subscriptions.onChange(
                this::show,
                model.stateProperty(),
                model.pendingProperty(),
                model.progressProperty(),
                model.failureProperty());
        subscriptions.watch(model.observe(LocalViewModel::keepsRunning), keepRunning::setSelected);
        subscriptions.watch(model.observe(LocalViewModel::canToggleKeepRunning), can -> keepRunning.setDisable(!can));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private <T extends Labeled> T named(String action, T control) {
        control.setId(action + "-local" + (model.isDefault() ? "" : "-" + model.name()));
        control.accessibleTextProperty().bind(control.textProperty().map(text -> text + " " + model.name()));
        return Nodes.unshrinkable(control);
    }

    static String abbreviate(Path folder, Path home) {
        return (folder.startsWith(home) ? Path.of("~").resolve(home.relativize(folder)) : folder).toString();
    }

    private static String ports(List<Endpoint> addresses) {
        return addresses.stream()
                .map(address -> Integer.toString(address.uri().getPort()))
                .collect(Collectors.joining(", "));
    }

    private static Label fact(Icon icon, String text) {
        Label fact = Nodes.paragraph(text, "choice-fact");
        fact.setGraphic(icon.view());
        return fact;
    }

    private void show() {
        Optional<Node> focused = Optional.ofNullable(getScene())
                .map(Scene::getFocusOwner)
                .filter(node -> equals(node) || buttons.getChildren().contains(node));
        boolean hasFailedToStart =
                model.isStopped() && model.failureProperty().get().isPresent();
        boolean isInvitation =
                model.isDefault() && model.isStopped() && !model.state().exists();
        title.setText(isInvitation ? texts.get("local.title") : model.name());
        state.show(model.state(), model.pendingProperty().get());
        showButtons(hasFailedToStart);
        showFacts(isInvitation);
        Nodes.show(steps, model.isStarting() || hasFailedToStart);
        Nodes.show(facts, !steps.isVisible() && !(model.state() instanceof LocalState.Corrupt));
        steps.getChildren()
                .setAll(model.progressProperty().get().steps().stream()
                        .map(this::row)
                        .toList());
        showProblems(hasFailedToStart);
        focused.ifPresent(this::keepFocus);
    }

    private void showButtons(boolean hasFailedToStart) {
        LocalState now = model.state();
        boolean isCorrupt = now instanceof LocalState.Corrupt;
        boolean isStopping = model.pendingProperty().get() == LocalViewModel.Pending.STOP;
        boolean canStart = !isCorrupt && !isStopping && !now.is(ClusterSummary.Condition.RUNNING);
        // Keep the Start button visible during startup. Otherwise Cancel would take its place under the pointer, and
        // could be clicked by accident.
        Nodes.show(start, canStart || model.isStarting());
        start.setDisable(model.isStarting());
        start.setText(texts.get(hasFailedToStart ? "local.again" : "local.start"));
        Nodes.toggleStyleClass(start, Styles.ACCENT, model.isStopped());
        Nodes.show(cancel, model.isStarting());
        Nodes.show(closeButton, hasFailedToStart);
        Nodes.show(reset, model.canReset());
        Nodes.show(delete, model.isStopped() && now.exists());
        Nodes.show(settings, delete.isVisible() && !isCorrupt);
        for (Button button : List.of(show, stop)) {
            Nodes.show(button, !model.isStopped() && !model.isStarting());
            button.setDisable(isStopping);
        }
    }

    private void showFacts(boolean isInvitation) {
        LocalState now = model.state();
        portsText.setText(texts.get(
                now.exists() ? "local.fact.ports.assigned" : "local.fact.ports",
                ports(now.endpoints()),
                now.endpoints().size()));
        Optional<ListenAddress> exposed = now.settings().exposedAddress();
        reach.setText(exposed.map(address -> texts.get("local.fact.exposed", address.toString()))
                .orElseGet(() -> texts.get("local.fact.loopback")));
        reach.setGraphic((exposed.isPresent() ? Icon.WARNING : Icon.CHECK).view());
        Nodes.show(reach, isInvitation || exposed.isPresent());
        Nodes.show(data, isInvitation);
        Nodes.show(keepRunning, now.exists());
    }

    /** If the focused button becomes unusable, focuses Start, Open or the card itself, but never Cancel or Stop. */
    private void keepFocus(Node focused) {
        if (equals(focused) || !isUsable(focused)) {
            Stream.<Node>of(show, start)
                    .filter(LocalCard::isUsable)
                    .findFirst()
                    .orElse(this)
                    .requestFocus();
        }
    }

    private static boolean isUsable(Node button) {
        return button.isVisible() && !button.isDisabled();
    }

    private void showProblems(boolean hasFailedToStart) {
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

    private HBox row(StartProgress.Step step) {
        Icon icon = switch (step.state()) {
            case WAITING -> Icon.MORE;
            case IN_PROGRESS -> Icon.STARTING;
            case DONE -> Icon.CHECK;
            case FAILED -> Icon.ERROR;
        };
        String title = switch (step.subject()) {
            case StartProgress.Subject.Preparation _ -> texts.get("local.step.prepare");
            case StartProgress.Subject.Member member -> texts.get("local.step.member", member.name());
            case StartProgress.Subject.Leader _ -> texts.get("local.step.leader");
        };
        Label details = Nodes.truncating(Nodes.label(step.details(), "step-details"));
        Label name = Nodes.label(title, "step-title");
        name.setMinWidth(USE_PREF_SIZE);
        HBox row = new HBox(new IconView(icon), name, Nodes.spacer(), details);
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass()
                .addAll(
                        "step",
                        "step-" + step.state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        return row;
    }
}
