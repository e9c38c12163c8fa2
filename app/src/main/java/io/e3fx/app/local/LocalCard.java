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
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * The card of one local cluster, with its state and the steps of its startup. It shows the default cluster, except while
 * another one is starting or has failed. Until the default cluster exists, it invites the user to start one.
 */
public final class LocalCard extends VBox implements AutoCloseable {

    /**
     * Actions that switch to another cluster.
     *
     * @param create prompts for the name and size of a new cluster
     * @param back shows the default cluster again
     */
    public record Others(Runnable create, Runnable back) {}

    private final LocalViewModel model;
    private final Texts texts;
    private final Consumer<List<Endpoint>> open;
    private final ObservableValue<Optional<LocalClusters.Known>> known;
    private final Label title = Nodes.label("", "choice-title");
    private final ClusterStateLabel state;
    private final Label portsText = fact(Icon.LINK, "");
    private final VBox facts = Nodes.column("choice-facts");
    private final VBox steps = Nodes.column("steps");
    private final Banner banner = new Banner();
    private final Label leftRunning;
    private final CheckBox keepRunning;
    private final Button start;
    private final Button newCluster;
    private final Button cancel;
    private final Button closeButton;
    private final Button show;
    private final Button stop;
    private final Button settings;
    private final Button delete;
    private final FlowPane buttons = new FlowPane();
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the card.
     *
     * @param clusters all clusters on disk
     * @param open opens the cluster at the given endpoints
     */
    public LocalCard(
            LocalViewModel model,
            ObservableValue<List<LocalClusters.Known>> clusters,
            LocalClustersView.Actions actions,
            Consumer<List<Endpoint>> open,
            Others others,
            Texts texts) {
        this.model = model;
        this.open = open;
        this.texts = texts;
        known = clusters.map(all -> all.stream()
                .filter(cluster -> cluster.name().equals(model.name()))
                .findFirst());
        state = new ClusterStateLabel(texts);
        getStyleClass().addAll("choice-card", "local-card");
        start = Nodes.button(
                Icon.START, texts.get("local.start"), () -> model.start(open), Styles.ACCENT, "large-button");
        start.setId("start-local");
        newCluster = Nodes.button(Icon.SETTINGS, texts.get("local.choose"), others.create(), "large-button");
        newCluster.setId("new-local");
        cancel = Nodes.button(Icon.CLOSE, texts.get("local.cancel"), model::stop);
        closeButton = Nodes.button(Icon.CLOSE, texts.get("local.forget"), model::stop, "large-button");
        show = Nodes.button(
                Icon.CLUSTER,
                texts.get("local.open"),
                () -> runningElsewhere()
                        .ifPresentOrElse(
                                actions::open,
                                () -> open.accept(model.endpointsProperty().get())),
                Styles.ACCENT,
                "large-button");
        show.setId("show-local");
        settings = smallButton("settings", actions::configure);
        delete = smallButton("delete", actions::delete);
        stop = Nodes.button(
                Icon.STOP,
                texts.get("local.stop"),
                () -> runningElsewhere().ifPresentOrElse(actions::stop, model::stop));
        stop.setId("stop-local");
        cancel.setId("cancel-local");
        List.of(cancel, stop).forEach(Nodes::ignoreDoubleClicks);
        leftRunning = fact(Icon.INFO, texts.get("local.found"));
        keepRunning = new CheckBox(texts.get("local.keep"));
        keepRunning.setId("keep-running");
        keepRunning.setOnAction(_ -> {
            // Revert the check mark that the click has toggled. The model updates it once the change has succeeded.
            keepRunning.setSelected(model.keptRunningProperty().get());
            model.toggleKeepRunning();
        });

        HBox head = Nodes.head(Icon.CLUSTER, Nodes.grow(new VBox(Nodes.truncating(title), state)));
        head.getChildren().add(Nodes.row("choice-buttons", settings, delete));
        Label data = Nodes.truncating(fact(
                Icon.SAVE,
                texts.get("local.fact.data", abbreviate(model.folder(), Path.of(System.getProperty("user.home"))))));
        data.setWrapText(false);
        data.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Label reach = fact(Icon.CHECK, "");
        subscriptions.add(model.exposedAddressProperty().subscribe(address -> {
            reach.setText(address.map(exposed -> texts.get("local.fact.exposed", exposed.toString()))
                    .orElseGet(() -> texts.get("local.fact.loopback")));
            reach.setGraphic((address.isPresent() ? Icon.WARNING : Icon.CHECK).view());
        }));
        facts.getChildren().addAll(portsText, data, reach);

        steps.setId("start-steps");

        VBox running = Nodes.column("choice-facts", leftRunning, keepRunning);
        buttons.getChildren().addAll(start, show, newCluster, stop, cancel, closeButton);
        buttons.getStyleClass().add("choice-buttons");
        buttons.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(head, facts, steps, banner, running, Nodes.grow(new VBox()), buttons);
        subscriptions.onChange(
                this::show,
                model.phaseProperty(),
                model.progressProperty(),
                model.originProperty(),
                model.addressesProperty(),
                known);
        subscriptions.add(model.keptRunningProperty().subscribe(keepRunning::setSelected));
        subscriptions.add(model.failureProperty().subscribe(_ -> show()));
        subscriptions.add(known.subscribe((_, _) -> dismissInUse()));
        if (!model.isDefault()) {
            subscriptions.add(model.phaseProperty().subscribe((_, _) -> leave(others.back())));
            subscriptions.add(model.failureProperty().subscribe((_, _) -> leave(others.back())));
        }
    }

    /**
     * Runs {@code back}, which shows the default cluster again. Does nothing while this card's cluster is starting or
     * stopping, or if it has failed.
     */
    private void leave(Runnable back) {
        LocalViewModel.Phase phase = model.phaseProperty().get();
        boolean isDone = phase == LocalViewModel.Phase.RUNNING || phase == LocalViewModel.Phase.STOPPED;
        if (isDone && model.failureProperty().get().isEmpty()) {
            back.run();
        }
    }

    /** Stops saying that another process runs the cluster, once that is no longer true. */
    private void dismissInUse() {
        boolean saysInUse = model.failureProperty()
                .get()
                .filter(failure -> !failure.running().isEmpty())
                .isPresent();
        if (saysInUse && runningElsewhere().isEmpty()) {
            model.stop();
        }
    }

    public String clusterName() {
        return model.name();
    }

    public boolean isFor(LocalViewModel cluster) {
        return model.equals(cluster);
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private Button smallButton(String name, Consumer<LocalClusters.Known> action) {
        Button button = Nodes.button(
                texts.get("localClusters." + name), () -> known.getValue().ifPresent(action), Styles.SMALL);
        button.setId(name + "-local");
        button.setAccessibleText(button.getText() + " " + model.name());
        button.setMinWidth(USE_PREF_SIZE);
        return button;
    }

    /** Returns the cluster if it is running, but not under the app's control. */
    private Optional<LocalClusters.Known> runningElsewhere() {
        return known.getValue()
                .filter(cluster -> cluster.state() == LocalClusters.State.RUNNING
                        && model.phaseProperty().get() == LocalViewModel.Phase.STOPPED);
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
        LocalViewModel.Phase phase = model.phaseProperty().get();
        Optional<LocalViewModel.Failure> failure = model.failureProperty().get();
        boolean isRunning =
                phase == LocalViewModel.Phase.RUNNING || runningElsewhere().isPresent();
        boolean isStopped = phase == LocalViewModel.Phase.STOPPED && !isRunning;
        boolean isCorrupt = known.getValue()
                .filter(cluster -> cluster.state() == LocalClusters.State.CORRUPT)
                .isPresent();
        boolean showsSteps = phase == LocalViewModel.Phase.STARTING || (isStopped && failure.isPresent());
        Optional<Node> focused = Optional.ofNullable(getScene())
                .map(Scene::getFocusOwner)
                .filter(node -> equals(node) || buttons.getChildren().contains(node));
        // Keep the Start button visible during startup. Otherwise Cancel would take its place under the pointer, and
        // could be clicked by accident.
        Nodes.show(start, (isStopped && !isCorrupt) || phase == LocalViewModel.Phase.STARTING);
        start.setDisable(phase == LocalViewModel.Phase.STARTING);
        Nodes.show(newCluster, phase == LocalViewModel.Phase.STOPPED ? failure.isEmpty() : isRunning);
        Nodes.show(cancel, phase == LocalViewModel.Phase.STARTING);
        Nodes.show(closeButton, phase == LocalViewModel.Phase.STOPPED && failure.isPresent());
        Nodes.show(delete, isStopped && known.getValue().isPresent());
        Nodes.show(settings, delete.isVisible() && !isCorrupt);
        Nodes.show(show, isRunning);
        Nodes.show(stop, isRunning || phase == LocalViewModel.Phase.STOPPING);
        Nodes.show(keepRunning, phase == LocalViewModel.Phase.RUNNING);
        Nodes.show(
                leftRunning,
                phase == LocalViewModel.Phase.RUNNING && model.originProperty().get() == ClusterControl.Origin.FOUND);
        stop.setDisable(phase == LocalViewModel.Phase.STOPPING);
        stop.setText(texts.get(phase == LocalViewModel.Phase.STOPPING ? "local.stopping" : "local.stop"));
        start.setText(texts.get(failure.isPresent() ? "local.again" : "local.start"));
        showState(phase);
        portsText.setText(texts.get(
                isRunning ? "local.fact.ports.running" : "local.fact.ports",
                ports(model.addressesProperty().get())));
        Nodes.show(facts, !showsSteps);
        Nodes.show(steps, showsSteps);
        steps.getChildren()
                .setAll(model.progressProperty().get().steps().stream()
                        .map(this::row)
                        .toList());
        failure.ifPresentOrElse(this::showFailure, banner::hide);
        focused.ifPresent(this::keepFocus);
    }

    private void showState(LocalViewModel.Phase phase) {
        Optional<LocalClusters.Known> cluster = known.getValue();
        boolean isInvitation = model.isDefault() && cluster.isEmpty() && phase == LocalViewModel.Phase.STOPPED;
        title.setText(isInvitation ? texts.get("local.title") : model.name());
        boolean isInSetup = cluster.flatMap(LocalClusters.Known::summary)
                .filter(summary -> summary.condition() == ClusterSummary.Condition.NOT_READY)
                .isPresent();
        if (phase == LocalViewModel.Phase.STOPPING) {
            state.show(texts.get("local.stopping"));
        } else if (phase == LocalViewModel.Phase.STARTING && !isInSetup) {
            state.show(texts.get("status.starting"));
        } else {
            cluster.ifPresentOrElse(
                    state::show,
                    () -> state.show(texts.get(
                            "local.subtitle", model.addressesProperty().get().size())));
        }
    }

    /** If the focused button becomes unusable, focuses Start, Open or the card itself, but never Cancel or Stop. */
    private void keepFocus(Node focused) {
        if (equals(focused) || !isUsable(focused)) {
            Stream.<Node>of(start, show)
                    .filter(LocalCard::isUsable)
                    .findFirst()
                    .orElse(this)
                    .requestFocus();
        }
    }

    private static boolean isUsable(Node button) {
        return button.isVisible() && !button.isDisabled();
    }

    private void showFailure(LocalViewModel.Failure failure) {
        if (failure.running().isEmpty()) {
            boolean runs = model.phaseProperty().get() == LocalViewModel.Phase.RUNNING;
            banner.display(
                    runs ? Banner.Tone.WARNING : Banner.Tone.DANGER,
                    texts.get(runs ? "local.degraded" : "local.failed"),
                    failure.message());
            return;
        }
        Button connect = Nodes.button(texts.get("local.attach"), () -> open.accept(failure.running()), Styles.SMALL);
        connect.setId("attach-local");
        banner.display(Banner.Tone.WARNING, texts.get("local.inUse"), failure.message(), connect);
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
