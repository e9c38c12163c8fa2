package io.e3fx.app.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Subscriptions;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.fx.Ticking;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A card for each member, and the buttons that add a member to a local cluster or stop it. */
final class MemberCards extends VBox implements AutoCloseable {

    private final MembersViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final Consumer<String> copyUrl;
    private final MemberOrders orders;
    private final FlowPane cards = new FlowPane();
    private final Button add;
    private final Button stopAll;
    private final Subscriptions subscriptions = new Subscriptions();

    MemberCards(
            MembersViewModel model,
            Consumer<String> copyUrl,
            Consumer<String> showLog,
            Texts texts,
            InstantSource clock) {
        this.model = model;
        this.copyUrl = copyUrl;
        this.texts = texts;
        this.clock = clock;
        orders = new MemberOrders(model, showLog, texts);
        getStyleClass().add("members");
        add = Nodes.button(
                Icon.ADD, texts.get("members.add"), () -> orders.add(getScene().getWindow()), Styles.SMALL);
        add.setId("add-member");
        stopAll = Nodes.button(Icon.STOP, texts.get("members.stopAll"), model::stopAll, Styles.SMALL);
        stopAll.setId("stop-all");
        HBox title = new HBox(Nodes.label(texts.get("members.title"), "section-title"), Nodes.spacer(), add, stopAll);
        title.setAlignment(Pos.CENTER_LEFT);
        title.getStyleClass().add("members-title");
        cards.getStyleClass().add("member-cards");
        ScrollPane scroll = new ScrollPane(cards);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().addAll("edge-to-edge", "member-scroll");
        setVgrow(scroll, Priority.ALWAYS);
        getChildren().addAll(title, scroll);

        subscriptions.add(model.cardsProperty().subscribe(_ -> show()));
        Ticking ticking = new Ticking(Duration.ofSeconds(1), this::show);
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
        List<MembersViewModel.Card> shown = model.cardsProperty().get();
        List<String> names = shown.stream().map(card -> card.member().name()).toList();
        List<String> present = cards.getChildren().stream()
                .map(card -> ((MemberCardView) card).memberName())
                .toList();
        if (!names.equals(present)) {
            cards.getChildren().setAll(names.stream().map(this::card).toList());
        }
        for (int place = 0; place < shown.size(); place++) {
            ((MemberCardView) cards.getChildren().get(place)).show(shown.get(place));
        }
        Nodes.show(stopAll, model.isLocal());
        Nodes.show(add, model.isLocal());
        add.setDisable(model.isBusy());
        add.setText(texts.get(model.isBusy() ? "members.busy" : "members.add"));
    }

    private MemberCardView card(String name) {
        MemberMenu menu = new MemberMenu(
                name, command -> orders.give(command, name, getScene().getWindow()), texts);
        return new MemberCardView(name, model, menu, copyUrl, texts, clock);
    }
}
