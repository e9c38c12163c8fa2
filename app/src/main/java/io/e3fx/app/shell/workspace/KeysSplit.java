package io.e3fx.app.shell.workspace;

import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;

/**
 * Arranges the key tree, the center pane and the Details pane side by side. The Details pane is hidden while the center
 * pane shows a directory's table, and when the user hides it.
 */
final class KeysSplit extends SplitPane {

    private static final double MIN_CENTER_WIDTH = 340;
    private static final double MIN_DETAILS_WIDTH = 200;

    private final Region details;
    private final ObservableValue<Boolean> hasDetails;
    private final BooleanProperty detailsShown = new SimpleBooleanProperty(true);
    private double detailsDivider;

    KeysSplit(Region tree, CenterPane center, Region details, Settings.Dividers dividers) {
        super(tree, center, details);
        this.details = details;
        hasDetails = center.hasDetailsProperty();
        center.setMinWidth(MIN_CENTER_WIDTH);
        details.setMinWidth(MIN_DETAILS_WIDTH);
        setResizableWithParent(tree, false);
        setResizableWithParent(details, false);
        setDividerPositions(dividers.tree(), dividers.details());
        detailsShown.set(dividers.showsDetails());
        hasDetails.subscribe(_ -> showDetails());
        detailsShown.subscribe(_ -> showDetails());
    }

    /** Whether the user wants to see the Details pane beside a key. */
    BooleanProperty detailsShownProperty() {
        return detailsShown;
    }

    /** Creates the button that shows and hides the Details pane. */
    ToggleButton detailsToggle(Texts texts) {
        ToggleButton toggle = new ToggleButton(texts.get("details.title"), Icon.INFO.view());
        toggle.setId("details-toggle");
        toggle.getStyleClass().addAll("tool-name", "flat");
        toggle.selectedProperty().bindBidirectional(detailsShown);
        return Nodes.shownWhen(toggle, hasDetails);
    }

    private void showDetails() {
        double treeDivider = getDividerPositions()[0];
        detailsDivider = detailsDivider();
        if (!hasDetails.getValue() || !detailsShown.get()) {
            getItems().remove(details);
        } else if (!getItems().contains(details)) {
            getItems().add(details);
        }
        setDividerPositions(treeDivider, detailsDivider);
    }

    /** The position of the Details pane's divider, which is remembered while that pane is hidden. */
    double detailsDivider() {
        return getDividers().size() > 1 ? getDividerPositions()[1] : detailsDivider;
    }
}
