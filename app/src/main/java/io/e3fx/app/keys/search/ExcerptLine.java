package io.e3fx.app.keys.search;

import io.e3fx.app.ui.Nodes;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.Region;

/** One line of a value. The match is highlighted, and is centered if the line does not fit. */
final class ExcerptLine extends Region {

    private final Label before = new Label();
    private final Label matched = Nodes.label("", "search-match");
    private final Label after = new Label();

    ExcerptLine() {
        getStyleClass().add("search-excerpt");
        before.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
        getChildren().addAll(before, matched, after);
        setMinWidth(0);
    }

    void show(String text, Hit.Match match) {
        before.setText(text.substring(0, match.start()));
        matched.setText(text.substring(match.start(), match.end()));
        after.setText(text.substring(match.end()));
    }

    @Override
    protected double computePrefHeight(double width) {
        return snappedTopInset() + after.prefHeight(-1) + snappedBottomInset();
    }

    @Override
    protected void layoutChildren() {
        double width = Math.max(0, getWidth() - snappedLeftInset() - snappedRightInset());
        double middle = Math.min(wantedWidth(matched), width);
        double spare = width - middle;
        double left = Math.min(wantedWidth(before), Math.max(Math.floor(spare / 2), spare - wantedWidth(after)));
        before.resizeRelocate(snappedLeftInset(), 0, left, getHeight());
        matched.resizeRelocate(snappedLeftInset() + left, 0, middle, getHeight());
        after.resizeRelocate(snappedLeftInset() + left + middle, 0, spare - left, getHeight());
    }

    private double wantedWidth(Label part) {
        return snapSizeX(part.prefWidth(-1));
    }
}
