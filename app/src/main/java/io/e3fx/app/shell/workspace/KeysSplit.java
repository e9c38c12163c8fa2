package io.e3fx.app.shell.workspace;

import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;

/**
 * Arranges the key tree, the center pane and the Details pane side by side. The Details pane is hidden while the center
 * pane shows a directory's table, and when the user hides it. In a narrow window it folds away, and opens below the
 * center pane.
 */
final class KeysSplit extends SplitPane {

    private static final double MIN_CENTER_WIDTH = 340;
    private static final double MIN_DETAILS_WIDTH = 200;

    /** Below this width, three columns leave too little for the value. */
    private static final double MIN_THREE_COLUMN_WIDTH = 860;

    private static final double NARROW_TREE_WIDTH = 215;
    private static final double NARROW_DETAILS_SHARE = 0.5;

    private final BorderPane middle;
    private final Region details;
    private final ObservableValue<Boolean> hasDetails;
    private final BooleanProperty detailsShown = new SimpleBooleanProperty();
    private double detailsDivider;

    /** Present while the window is narrow: the layout to return to. */
    private Optional<WideLayout> folded = Optional.empty();

    /** The user's layout of three columns. The dividers are shares of {@code width}, which is 0 before any layout. */
    record WideLayout(double tree, double details, boolean showsDetails, double width) {}

    KeysSplit(
            Region tree,
            Region center,
            Region details,
            ObservableValue<Boolean> hasDetails,
            Settings.Dividers dividers) {
        this.details = details;
        middle = new BorderPane(center);
        getItems().addAll(tree, middle);
        this.hasDetails = hasDetails;
        center.setMinWidth(MIN_CENTER_WIDTH);
        details.prefHeightProperty().bind(heightProperty().multiply(NARROW_DETAILS_SHARE));
        setResizableWithParent(tree, false);
        setResizableWithParent(details, false);
        setDividerPositions(dividers.tree());
        detailsDivider = dividers.details();
        detailsShown.set(dividers.showsDetails());
        hasDetails.subscribe(_ -> showDetails());
        detailsShown.subscribe(_ -> showDetails());
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        getChildren().stream()
                .filter(child -> child.getStyleClass().contains("split-pane-divider"))
                .skip(1)
                .forEach(divider -> divider.setVisible(details.isVisible()));
    }

    @Override
    public void resize(double width, double height) {
        double before = getWidth();
        super.resize(width, height);
        foldOrUnfold(before, width);
    }

    /** Returns the layout to store, which a narrow window does not change. */
    WideLayout wideLayout() {
        return folded.orElseGet(() -> layoutAt(getWidth()));
    }

    /** Creates the button that shows and hides the Details pane. */
    ToggleButton detailsToggle(Texts texts) {
        ToggleButton toggle = new ToggleButton(texts.get("details.title"), Icon.INFO.view());
        toggle.setId("details-toggle");
        toggle.getStyleClass().addAll("tool-name", "flat");
        toggle.selectedProperty().bindBidirectional(detailsShown);
        // It keeps its space, so that the bar's height does not change.
        toggle.visibleProperty().bind(hasDetails);
        return toggle;
    }

    private WideLayout layoutAt(double width) {
        return new WideLayout(getDividerPositions()[0], detailsDivider(), detailsShown.get(), width);
    }

    private void foldOrUnfold(double before, double width) {
        boolean isNarrow = width < MIN_THREE_COLUMN_WIDTH;
        if (width <= 0 || isNarrow == folded.isPresent()) {
            return;
        }
        WideLayout wide = folded.orElseGet(() -> layoutAt(before));
        folded = isNarrow ? Optional.of(wide) : Optional.empty();
        detailsShown.set(!isNarrow && wide.showsDetails());
        showDetails();
        // Lay out first, because the first pass after a resize moves the dividers.
        applyCss();
        layout();
        double scale = wide.width() > 0 ? wide.width() / width : 1;
        detailsDivider = 1 - (1 - wide.details()) * scale;
        placeDividers(isNarrow ? NARROW_TREE_WIDTH / width : wide.tree() * scale);
    }

    /** Collapses a pane that is in the scene instead of removing it, so that JavaFX need not style it again. */
    private void showDetails() {
        double treeDivider = getDividerPositions()[0];
        detailsDivider = detailsDivider();
        boolean isShown = hasDetails.getValue() && detailsShown.get();
        boolean isAttached = isShown || details.getScene() != null;
        Nodes.show(details, isShown);
        details.setMinWidth(isShown ? MIN_DETAILS_WIDTH : 0);
        details.setMaxWidth(isShown ? USE_COMPUTED_SIZE : 0);
        if (!isAttached || folded.isPresent()) {
            getItems().remove(details);
            middle.setBottom(isAttached ? details : null);
        } else if (!getItems().contains(details)) {
            middle.setBottom(null);
            getItems().add(details);
        }
        Nodes.toggleStyleClass(details, "below", folded.isPresent());
        placeDividers(treeDivider);
    }

    private void placeDividers(double treeDivider) {
        setDividerPositions(treeDivider, details.isVisible() ? detailsDivider : 1);
    }

    /** The position of the Details pane's divider, which is remembered while that pane is hidden. */
    private double detailsDivider() {
        return getDividers().size() > 1 && details.isVisible() ? getDividerPositions()[1] : detailsDivider;
    }
}
