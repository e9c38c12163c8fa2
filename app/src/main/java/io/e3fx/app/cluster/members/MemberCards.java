package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The topology of the members, and the buttons that add a member to a local cluster or stop it. */
public final class MemberCards extends VBox implements AutoCloseable {

    private final MembersViewModel model;
    private final Texts texts;
    private final Scheduler clock;
    private final TopologyPane cards;
    private final Button add;
    private final Button stopAll;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the view, which updates only while it is in a scene.
     *
     * @param showLog shows the log of the named member
     * @param maintenance the button that opens the Maintenance section
     */
    public MemberCards(
            MembersViewModel model,
            Consumer<String> copyUrl,
            Consumer<String> showLog,
            Button maintenance,
            Texts texts,
            Scheduler clock) {
        this.model = model;
        this.texts = texts;
        this.clock = clock;
        MemberCommandRunner runner =
                new MemberCommandRunner(model, showLog, () -> getScene().getWindow(), texts);
        cards = new TopologyPane(
                name -> new MemberCardView(name, runner::run, copyUrl, texts, clock), runner::heal, texts);
        getStyleClass().add("members");
        add = Nodes.button(Icon.ADD, texts.get("members.add"), runner::add, Styles.SMALL);
        add.setId("add-member");
        stopAll = Nodes.button(Icon.STOP, texts.get("members.stopAll"), runner::stopAll, Styles.SMALL);
        stopAll.setId("stop-all");
        HBox title = new HBox(
                Nodes.label(texts.get("members.title"), "section-title"), Nodes.spacer(), maintenance, add, stopAll);
        title.setAlignment(Pos.CENTER_LEFT);
        title.getStyleClass().add("members-title");

        ScrollPane scroll = new ScrollPane(cards);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().addAll("edge-to-edge", "member-scroll");
        setVgrow(scroll, Priority.ALWAYS);
        getChildren().addAll(title, scroll);

        subscriptions.add(model.cardsProperty().subscribe(_ -> show()));
        Ticker ticking = new Ticker(clock, Duration.ofSeconds(1), this::show);
        subscriptions.add(ticking::stop);
        subscriptions.add(sceneProperty().subscribe(scene -> {
            if (scene == null) {
                ticking.stop();
            } else {
                show();
                ticking.play();
            }
        }));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void show() {
        if (getScene() == null) {
            return;
        }
        cards.show(model.cardsProperty().get(), model.faultsProperty().get(), clock.instant());
        Nodes.show(stopAll, model.isLocal());
        Nodes.show(add, model.isLocal());
        add.setDisable(model.actions().isBusy());
        add.setText(texts.get(model.actions().isBusy() ? "members.busy" : "members.add"));
    }
}
