package io.e3fx.app.shell.workspace;

import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.Settings.DetailsChoice;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * Arranges the key tree, the center pane and the Details pane side by side. The Details pane is hidden while the center
 * pane shows a directory's table, and until the user opens it or the window is wide. In a narrow window it folds away, and opens below the
 * center pane.
 */
final class KeysSplit extends SplitPane {

    private static final double MIN_CENTER_WIDTH = 340;
    private static final double MIN_DETAILS_WIDTH = 200;

    /** Below this width, three columns leave too little for the value. */
    private static final double MIN_THREE_COLUMN_WIDTH = 860;

    /** From this width on, the Details pane leaves enough for the value, so it is open unless the user has closed it. */
    private static final double MIN_WIDE_WIDTH = 1600;

    private static final double NARROW_TREE_WIDTH = 215;
    private static final double NARROW_DETAILS_SHARE = 0.5;

    private final BorderPane middle;
    private final BorderPane details = new BorderPane();
    private final Supplier<Node> detailsContent;
    private final ObservableValue<Boolean> hasDetails;
    private final BooleanProperty detailsShown = new SimpleBooleanProperty();
    private double detailsDivider;
    private final ObjectProperty<DetailsChoice> detailsChoice;

    /** Present while the window is narrow: the layout to return to. */
    private Optional<WideLayout> folded = Optional.empty();

    /** The user's layout of three columns. The dividers are shares of {@code width}, which is 0 before any layout. */
    record WideLayout(double tree, double details, DetailsChoice detailsChoice, double width) {}

    KeysSplit(
            Region tree,
            Region center,
            Supplier<Node> detailsContent,
            ObservableValue<Boolean> hasDetails,
            Settings.Dividers dividers,
            ObjectProperty<DetailsChoice> detailsChoice) {
        this.detailsContent = detailsContent;
        details.getStyleClass().add("details-pane");
        middle = new BorderPane(center);
        getItems().addAll(tree, middle);
        this.hasDetails = hasDetails;
        center.setMinWidth(MIN_CENTER_WIDTH);
        details.prefHeightProperty().bind(heightProperty().multiply(NARROW_DETAILS_SHARE));
        setResizableWithParent(tree, false);
        setResizableWithParent(details, false);
        setDividerPositions(dividers.tree());
        detailsDivider = dividers.details();
        this.detailsChoice = detailsChoice;
        detailsShown.set(detailsChoice.get() == DetailsChoice.OPEN);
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
        if (folded.isEmpty()) {
            detailsShown.set(wantsDetails());
        }
    }

    /** Removes the center pane, so that it can be shown alone, or puts it back. */
    void setCenter(@Nullable Node center) {
        middle.setCenter(center);
    }

    private boolean wantsDetails() {
        return switch (detailsChoice.get()) {
            case OPEN -> true;
            case CLOSED -> false;
            case NONE -> getWidth() >= MIN_WIDE_WIDTH;
        };
    }

    /** Returns the layout to store, which a narrow window does not change. */
    WideLayout wideLayout() {
        return folded.orElseGet(() -> layoutAt(getWidth()));
    }

    /** Creates the button that shows and hides the Details pane. */
    ToggleButton detailsToggle(Texts texts, Runnable showSplit) {
        ToggleButton toggle = Nodes.unshrinkable(new ToggleButton(texts.get("details.title")));
        toggle.setId("details-toggle");
        toggle.getStyleClass().add("flat");
        toggle.selectedProperty().bindBidirectional(detailsShown);
        toggle.setOnAction(_ -> {
            if (!isVisible()) {
                showSplit.run();
                toggle.setSelected(true);
            }
            if (folded.isEmpty()) {
                detailsChoice.set(toggle.isSelected() ? DetailsChoice.OPEN : DetailsChoice.CLOSED);
            }
        });
        return toggle;
    }

    private WideLayout layoutAt(double width) {
        return new WideLayout(getDividerPositions()[0], detailsDivider(), detailsChoice.get(), width);
    }

    private void foldOrUnfold(double before, double width) {
        boolean isNarrow = width < MIN_THREE_COLUMN_WIDTH;
        if (width <= 0 || isNarrow == folded.isPresent()) {
            return;
        }
        WideLayout wide = folded.orElseGet(() -> layoutAt(before));
        folded = isNarrow ? Optional.of(wide) : Optional.empty();
        detailsShown.set(!isNarrow && wantsDetails());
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
        if (isShown) {
            details.setCenter(detailsContent.get());
        }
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
