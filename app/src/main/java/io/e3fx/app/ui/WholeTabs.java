package io.e3fx.app.ui;

import java.util.List;
import java.util.stream.IntStream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.input.ScrollEvent;
import javafx.util.Subscription;

/**
 * Shows only those tabs of a row that fit into its clip whole. They include the selected one, unless the user has scrolled
 * away from it. The tabs are translated, so this also works on a row that a skin lays out. Confined to the FX thread.
 */
public final class WholeTabs {

    /** The scroll distance that moves the row by one tab, which is about one notch of a mouse wheel. */
    private static final double SCROLL_STEP_PIXELS = 40;

    /** A skin rounds the width of the clip and of each tab separately. */
    private static final double TOLERANCE_PIXELS = 2;

    private final List<Node> tabs;
    private final Node clip;
    private final ObservableValue<Number> selectedIndex;
    private final boolean pinsFirst;
    private Subscription following = Subscription.EMPTY;
    private int firstShown;
    private int firstWanted;
    private boolean isScrolled;
    private double scrolledPixels;

    private WholeTabs(Parent row, ObservableValue<Number> selectedIndex, boolean pinsFirst) {
        this.pinsFirst = pinsFirst;
        this.tabs = row.getChildrenUnmodifiable();
        this.clip = row.getClip();
        this.selectedIndex = selectedIndex;
    }

    /**
     * Arranges the row from now on. It must have a clip, and only tabs as its children.
     *
     * @param pinsFirst whether the first tab stays in place while the others scroll
     */
    public static void install(Parent row, ObservableValue<Number> selectedIndex, boolean pinsFirst) {
        WholeTabs whole = new WholeTabs(row, selectedIndex, pinsFirst);
        row.getChildrenUnmodifiable().subscribe(whole::followTabs);
        row.getClip().layoutBoundsProperty().subscribe((_, _) -> whole.arrange());
        row.getParent().addEventFilter(ScrollEvent.SCROLL, whole::scroll);
        selectedIndex.subscribe((_, _) -> whole.revealSelected());
        whole.followTabs();
    }

    private void followTabs() {
        following.unsubscribe();
        following = Subscription.EMPTY;
        for (Node tab : tabs) {
            following = following
                    .and(tab.layoutXProperty().subscribe((_, _) -> arrange()))
                    .and(tab.layoutBoundsProperty().subscribe((_, _) -> arrange()));
        }
        revealSelected();
    }

    private void revealSelected() {
        isScrolled = false;
        firstWanted = firstShown;
        arrange();
    }

    private void scroll(ScrollEvent event) {
        event.consume();
        scrolledPixels -= event.getDeltaX() == 0 ? event.getDeltaY() : event.getDeltaX();
        int steps = (int) (scrolledPixels / SCROLL_STEP_PIXELS);
        if (steps != 0 && !fit(0, tabs.size() - 1)) {
            isScrolled = true;
            firstWanted = (pinsFirst ? Math.max(1, firstShown) : firstShown) + steps;
            arrange();
        }
        scrolledPixels %= SCROLL_STEP_PIXELS;
    }

    private void arrange() {
        firstShown = tabs.isEmpty() ? 0 : findFirst();
        boolean showsPinned = firstShown > 0 && pinsFirst && fit(firstShown, firstShown);
        double x = 0;
        for (int index = 0; index < tabs.size(); index++) {
            boolean isPinned = index == 0 && showsPinned;
            boolean isShown = isPinned || index == firstShown || (index > firstShown && isInside(x + width(index)));
            double outside = -clip.getLayoutBounds().getWidth() - width(index);
            Node tab = tabs.get(index);
            tab.setTranslateX((isShown ? x : outside) - tab.getLayoutX());
            if (isPinned || index >= firstShown) {
                x += width(index);
            }
        }
    }

    private int findFirst() {
        int last = tabs.size() - 1;
        int first = Math.clamp(firstWanted, 0, last);
        int selected = Math.min(selectedIndex.getValue().intValue(), last);
        if (selected >= (pinsFirst ? 1 : 0) && !isScrolled) {
            first = Math.clamp(first, firstThatFitsWith(selected), selected);
        }
        if (selected == 0 && !isScrolled && !fit(first, first)) {
            // That tab would displace the pinned one.
            first = 0;
        }
        // Leave no space after the last tab that an earlier one could use.
        return Math.min(first, firstThatFitsWith(last));
    }

    private int firstThatFitsWith(int last) {
        int first = last;
        while (first > 0 && fit(first - 1, last)) {
            first--;
        }
        return first;
    }

    private boolean fit(int first, int last) {
        double pinnedWidth = pinsFirst && first > 0 ? width(0) : 0;
        return isInside(pinnedWidth
                + IntStream.rangeClosed(first, last).mapToDouble(this::width).sum());
    }

    private boolean isInside(double x) {
        return x <= clip.getLayoutBounds().getWidth() + TOLERANCE_PIXELS;
    }

    private double width(int index) {
        return tabs.get(index).getLayoutBounds().getWidth();
    }
}
