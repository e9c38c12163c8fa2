package io.e3fx.app.shell.workspace;

import io.e3fx.app.shell.settings.Settings;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.Region;

/**
 * Arranges the key tree, the center pane and the Details pane side by side. The Details pane is hidden while the center
 * pane shows a directory's table.
 */
final class KeysSplit extends SplitPane {

    private static final double MIN_CENTER_WIDTH = 340;
    private static final double MIN_DETAILS_WIDTH = 200;

    private double detailsDivider;

    KeysSplit(Region tree, CenterPane center, Region details, Settings.Dividers dividers) {
        super(tree, center, details);
        center.setMinWidth(MIN_CENTER_WIDTH);
        details.setMinWidth(MIN_DETAILS_WIDTH);
        setResizableWithParent(tree, false);
        setResizableWithParent(details, false);
        setDividerPositions(dividers.tree(), dividers.details());
        center.hasDetailsProperty().subscribe(hasDetails -> {
            double treeDivider = getDividerPositions()[0];
            detailsDivider = detailsDivider();
            if (!hasDetails) {
                getItems().remove(details);
            } else if (!getItems().contains(details)) {
                getItems().add(details);
            }
            setDividerPositions(treeDivider, detailsDivider);
        });
    }

    /** The position of the Details pane's divider, which is remembered while that pane is hidden. */
    double detailsDivider() {
        return getDividers().size() > 1 ? getDividerPositions()[1] : detailsDivider;
    }
}
