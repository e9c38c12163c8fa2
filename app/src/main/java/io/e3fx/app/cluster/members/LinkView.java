package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.shape.QuadCurve;

/**
 * The JavaFX nodes that draw a link between two members: a curve, with either a label or a badge for a fault that
 * affects only this link.
 */
record LinkView(QuadCurve curve, Label label, FaultBadge badge) {

    static LinkView create(Consumer<String> heal, Texts texts) {
        QuadCurve curve = new QuadCurve();
        curve.getStyleClass().add("member-link");
        curve.setManaged(false);
        return new LinkView(curve, Nodes.label("", "link-label"), new FaultBadge(heal, texts));
    }

    void show(MemberLink link, String from, String to, Texts texts, Instant now) {
        for (MemberLink.State state : MemberLink.State.values()) {
            Nodes.toggleStyleClass(curve, state.name().toLowerCase(Locale.ROOT), state == link.state());
        }
        badge.show(
                link.fault().filter(fault -> !fault.peerIds().isEmpty()).stream()
                        .toList(),
                now);
        String lag = link.lag().isPresent() ? texts.get("link.lag", link.lag().getAsLong()) : "";
        label.setText(link.fault().map(fault -> FaultBadge.name(fault, texts)).orElse(lag));
        label.setAccessibleText(texts.get("link.accessible", from, to, label.getText()));
        Nodes.toggleStyleClass(label, "faulty", link.fault().isPresent());
        Nodes.show(label, !badge.isVisible() && !label.getText().isEmpty());
    }

    /**
     * Positions the curve, and places its label or badge near the middle, avoiding the {@code occupied} areas. Then
     * adds the bounds of the label or badge to {@code occupied}.
     */
    void layOut(Point2D start, Point2D control, Point2D end, List<Bounds> occupied) {
        curve.setStartX(start.getX());
        curve.setStartY(start.getY());
        curve.setControlX(control.getX());
        curve.setControlY(control.getY());
        curve.setEndX(end.getX());
        curve.setEndY(end.getY());
        Region tag = badge.isVisible() ? badge : label;
        tag.autosize();
        // Try positions along the curve until one is free. 0.5 is repeated at the end, so that the middle is used if
        // none is free.
        for (double along : new double[] {0.5, 0.35, 0.65, 0.2, 0.8, 0.5}) {
            Point2D at = start.interpolate(control, along).interpolate(control.interpolate(end, along), along);
            tag.relocate(Math.rint(at.getX() - tag.getWidth() / 2), Math.rint(at.getY() - tag.getHeight() / 2));
            if (occupied.stream().noneMatch(tag.getBoundsInParent()::intersects)) {
                break;
            }
        }
        if (tag.isVisible()) {
            occupied.add(tag.getBoundsInParent());
        }
    }
}
