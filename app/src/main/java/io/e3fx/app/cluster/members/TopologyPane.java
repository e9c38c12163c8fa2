package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.geometry.Point2D;
import javafx.scene.layout.Region;

/**
 * Lays out the member cards in two columns, with the links between them. If the number of members is odd, the first
 * card is centred on top. A card keeps its place when its member's role changes.
 */
final class TopologyPane extends Region {

    private static final double MIN_CARD_WIDTH = 300;
    private static final double MAX_CARD_WIDTH = 400;
    private static final double MIN_GAP = 130;
    private static final double MAX_GAP = 260;
    private static final double ROW_GAP = 44;
    private static final double WIDE_ROW_GAP = 56;
    private static final double ANCHOR_Y = 34;

    private final Function<String, MemberCardView> newCard;
    private final Consumer<String> heal;
    private final Texts texts;
    private List<MemberCardView> cards = List.of();
    private List<MemberLink> links = List.of();
    private List<LinkView> linkViews = List.of();

    TopologyPane(Function<String, MemberCardView> newCard, Consumer<String> heal, Texts texts) {
        this.newCard = newCard;
        this.heal = heal;
        this.texts = texts;
        setMinWidth(2 * MIN_CARD_WIDTH + MIN_GAP);
    }

    void show(List<MembersViewModel.Card> shown, List<InjectedFault> faults, Instant now) {
        ObservedCluster cluster = new ObservedCluster(
                shown.stream().map(MembersViewModel.Card::member).toList(), Optional.empty());
        List<String> names = shown.stream().map(card -> card.member().name()).toList();
        links = MemberLink.of(cluster, faults);
        if (!names.equals(cards.stream().map(MemberCardView::memberName).toList())) {
            cards = names.stream().map(newCard).toList();
            linkViews = links.stream().map(_ -> LinkView.create(heal, texts)).toList();
            getChildren().setAll(linkViews.stream().map(LinkView::curve).toList());
            getChildren().addAll(cards);
            linkViews.forEach(link -> getChildren().addAll(link.label(), link.badge()));
        }
        for (int i = 0; i < cards.size(); i++) {
            String name = names.get(i);
            // A link shows only its most severe fault, so the card lists all of the member's faults.
            cards.get(i)
                    .show(
                            shown.get(i),
                            faults.stream()
                                    .filter(fault -> fault.member().equals(name))
                                    .toList());
        }
        for (int i = 0; i < links.size(); i++) {
            MemberLink link = links.get(i);
            linkViews.get(i).show(link, names.get(link.from()), names.get(link.to()), texts, now);
        }
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        return cards.isEmpty() ? 0 : top(row(cards.size() - 1) + 1, cardWidth(width)) - rowGap();
    }

    @Override
    protected void layoutChildren() {
        double width = cardWidth(getWidth());
        double gap = Math.min(MAX_GAP, getWidth() - 2 * width);
        for (int i = 0; i < cards.size(); i++) {
            double x = (getWidth() - width + side(i) * (width + gap)) / 2;
            cards.get(i)
                    .resizeRelocate(
                            snapPositionX(x),
                            snapPositionY(top(row(i), width)),
                            snapSizeX(width),
                            snapSizeY(cards.get(i).prefHeight(width)));
        }
        List<Bounds> occupied = new ArrayList<>();
        for (int i = 0; i < links.size(); i++) {
            MemberLink link = links.get(i);
            Point2D start = anchor(link.from(), link.to());
            Point2D end = anchor(link.to(), link.from());
            Point2D middle = start.midpoint(end);
            boolean isSameColumn = side(link.from()) == side(link.to());
            linkViews
                    .get(i)
                    .layOut(start, isSameColumn ? new Point2D(getWidth() / 2, middle.getY()) : middle, end, occupied);
        }
    }

    private static double cardWidth(double width) {
        return Math.clamp(Math.floor((width - MIN_GAP) / 2), MIN_CARD_WIDTH, MAX_CARD_WIDTH);
    }

    private double rowGap() {
        return row(cards.size() - 1) < 2 ? WIDE_ROW_GAP : ROW_GAP;
    }

    private int row(int index) {
        return (index + cards.size() % 2) / 2;
    }

    /** Returns the card's column: -1 for left, 0 for centre, 1 for right. */
    private int side(int index) {
        int place = index + cards.size() % 2;
        return place == 1 && index == 0 ? 0 : place % 2 * 2 - 1;
    }

    private double top(int row, double cardWidth) {
        return IntStream.range(0, row)
                .mapToDouble(above -> rowHeight(above, cardWidth) + rowGap())
                .sum();
    }

    private double rowHeight(int row, double cardWidth) {
        return IntStream.range(0, cards.size())
                .filter(index -> row(index) == row)
                .mapToDouble(index -> cards.get(index).prefHeight(cardWidth))
                .max()
                .orElse(0);
    }

    /**
     * Returns the point on a card's border where the link to {@code peer} attaches. The centred top card uses its
     * bottom edge. A card directly below it uses its top edge for their link. All other links attach to the edge that
     * faces the other column.
     */
    private Point2D anchor(int index, int peer) {
        Region card = cards.get(index);
        double centre = card.getLayoutX() + card.getWidth() / 2;
        if (side(index) == 0) {
            return new Point2D(
                    centre + (row(peer) == 1 ? side(peer) * card.getWidth() / 4 : 0),
                    card.getLayoutY() + card.getHeight());
        }
        if (side(peer) == 0 && row(index) == 1) {
            return new Point2D(centre, card.getLayoutY());
        }
        return new Point2D(centre - side(index) * card.getWidth() / 2, card.getLayoutY() + ANCHOR_Y);
    }
}
