package io.e3fx.app.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Subscriptions;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.session.ClusterView;
import io.e3fx.app.session.MemberView;
import io.e3fx.app.session.Problem;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The strip of members: what holds for the whole cluster in one line, and a card for each member. */
public final class MembersView extends VBox implements AutoCloseable {

    /** In a lower window the cards would take a third of it. */
    private static final double LEAST_HEIGHT_FOR_CARDS = 700;

    private final MembersViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final Consumer<String> copyUrl;
    private final MemberOrders orders;
    private final HBox cards = new HBox();
    private final ScrollPane scroll = new ScrollPane(cards);
    private final Button fold;
    private final Label leader = Nodes.label("", "fact");
    private final Label term = Nodes.label("", "fact");
    private final Label quorum = Nodes.label("", "fact");
    private final Label etcdIndex = Nodes.label("", "fact");
    private final Button add;
    private final Button stopAll;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Shows the model.
     *
     * @param visibility whether the cards are shown; changed by the button for it
     * @param copyUrl puts an address on the clipboard
     * @param showLog shows the log of the member of this name
     */
    public MembersView(
            MembersViewModel model,
            ObjectProperty<CardsVisibility> visibility,
            Consumer<String> copyUrl,
            Consumer<String> showLog,
            Texts texts,
            InstantSource clock) {
        this.model = model;
        this.copyUrl = copyUrl;
        this.texts = texts;
        this.clock = clock;
        orders = new MemberOrders(model, showLog, texts);
        setId("members");
        getStyleClass().add("members");
        add = Nodes.button(
                Icon.ADD, texts.get("members.add"), () -> orders.add(getScene().getWindow()), Styles.SMALL);
        add.setId("add-member");
        stopAll = Nodes.button(Icon.STOP, texts.get("members.stopAll"), model::stopAll, Styles.SMALL);
        stopAll.setId("stop-all");
        fold = Nodes.button(
                Icon.CHEVRON_DOWN,
                texts.get("members.title"),
                () -> visibility.set(scroll.isVisible() ? CardsVisibility.FOLDED : CardsVisibility.OPEN),
                Styles.FLAT,
                "section-title");
        fold.setId("fold-members");
        HBox title = new HBox(fold, leader, term, quorum, etcdIndex, Nodes.spacer(), add, stopAll);
        title.setAlignment(Pos.CENTER_LEFT);
        title.getStyleClass().add("members-title");
        cards.getStyleClass().add("member-cards");
        scroll.setFitToWidth(true);
        scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().addAll("edge-to-edge", "member-scroll");
        getChildren().addAll(title, scroll);
        subscriptions.add(model.cardsProperty().subscribe(this::show));
        subscriptions.add(model.clusterProperty().subscribe(this::showFacts));
        ObservableValue<Boolean> isLow = sceneProperty()
                .flatMap(Scene::heightProperty)
                .map(height -> height.doubleValue() < LEAST_HEIGHT_FOR_CARDS)
                .orElse(false);
        subscriptions.add(visibility.subscribe(now -> fold(now, isLow.getValue())));
        subscriptions.add(isLow.subscribe(now -> fold(visibility.get(), now)));
    }

    /** Says how long members are down; to be called again as time goes on. */
    public void tick() {
        List<MembersViewModel.Card> now = model.cardsProperty().get();
        if (now.stream().anyMatch(card -> card.member().downSince().isPresent())) {
            show(now);
        }
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void fold(CardsVisibility now, boolean isLow) {
        boolean isOpen = now == CardsVisibility.OPEN || (now == CardsVisibility.AS_FITS && !isLow);
        Nodes.show(scroll, isOpen);
        fold.setGraphic(new IconView(isOpen ? Icon.CHEVRON_DOWN : Icon.CHEVRON_RIGHT));
        fold.setAccessibleText(texts.get(isOpen ? "members.fold" : "members.unfold"));
    }

    private void show(List<MembersViewModel.Card> shown) {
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
        showFacts(model.clusterProperty().get());
    }

    private String down(ClusterView cluster) {
        String names = cluster.members().stream()
                .filter(member -> !member.standing().isUp())
                .map(MemberView::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : texts.get("members.quorum.without", names);
    }

    private MemberCardView card(String name) {
        MemberMenu menu = new MemberMenu(
                name, command -> orders.give(command, name, getScene().getWindow()), texts);
        MemberCardView card = new MemberCardView(name, model, menu, copyUrl, texts, clock);
        HBox.setHgrow(card, Priority.ALWAYS);
        return card;
    }

    private String leader(ClusterView cluster) {
        Optional<MemberView> leader = cluster.leader();
        if (leader.isPresent()) {
            return texts.get("members.leader", leader.get().name());
        }
        if (cluster.members().isEmpty()) {
            return texts.get(
                    cluster.problem().filter(Problem::needsLogin).isPresent() ? "members.login" : "members.asking");
        }
        boolean isUntold =
                cluster.members().stream().anyMatch(member -> member.standing() == MemberView.Standing.UNTOLD);
        return texts.get(isUntold ? "members.leaderUntold" : "members.noLeader");
    }

    private void showFacts(ClusterView cluster) {
        boolean isKnown = !cluster.members().isEmpty();
        leader.setText(leader(cluster));
        term.setText(texts.get("members.term", Texts.number(cluster.raftTerm().orElse(0))));
        quorum.setText(
                texts.get("members.quorum", cluster.upCount(), cluster.members().size()) + down(cluster));
        etcdIndex.setText(
                texts.get("members.etcdIndex", Texts.number(cluster.etcdIndex().orElse(0))));
        Nodes.show(term, cluster.raftTerm().isPresent());
        Nodes.show(quorum, isKnown);
        Nodes.show(etcdIndex, cluster.etcdIndex().isPresent());
        Nodes.style(quorum, "bad", isKnown && !cluster.hasQuorum());
        Nodes.show(stopAll, model.isLocal());
        Nodes.show(add, model.isLocal());
        add.setDisable(model.isBusy());
        add.setText(texts.get(model.isBusy() ? "members.busy" : "members.add"));
    }
}
