package io.e3fx.app.cluster.usage;

import io.e3fx.app.ui.Nodes;
import io.e3fx.launcher.usage.Space;
import io.e3fx.text.Sizes;
import javafx.geometry.Orientation;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedBar;
import org.controlsfx.control.SegmentedBar.Segment;

/**
 * Shows a breakdown of the database size as a bar with a legend. The full width is the quota.
 */
final class SpacePane extends VBox {

    SpacePane(Space space, String title, StorageTexts texts) {
        getStyleClass().add("panel-head");
        Label heading = Nodes.paragraph(title);
        // A segment's text is not shown. It names the segment's colour.
        SegmentedBar<Segment> bar = new SegmentedBar<>();
        bar.setSegmentViewFactory(segment -> swatch(segment.getText()));
        bar.setOrientation(Orientation.HORIZONTAL);
        bar.setMouseTransparent(true);
        bar.setFocusTraversable(false);
        bar.setAccessibleText(title);
        FlowPane legend = new FlowPane();
        legend.getStyleClass().add("storage-legend");
        for (Space.Part part : space.parts()) {
            add(bar, legend, new Segment((double) part.bytes(), StorageTexts.id(part.kind())), texts.part(part));
        }
        space.limitBytes().ifPresent(limit -> {
            long left = Math.max(0, limit - space.databaseBytes());
            add(bar, legend, new Segment((double) left, "left"), texts.get("part.left", Sizes.text(left)));
        });
        getChildren().addAll(heading, bar, legend);
    }

    private static void add(SegmentedBar<Segment> bar, FlowPane legend, Segment segment, String text) {
        bar.getSegments().add(segment);
        legend.getChildren().add(new Label(text, swatch(segment.getText())));
    }

    private static Region swatch(String id) {
        Region swatch = new Region();
        swatch.getStyleClass().addAll("space-part", "space-" + id);
        return swatch;
    }
}
