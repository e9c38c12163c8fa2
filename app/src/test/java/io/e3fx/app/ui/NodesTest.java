package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;

class NodesTest {

    @Test
    void addsHiddenChildWhenFirstShownAndKeepsItWhenHiddenAgain() {
        Region first = new Region();
        Region second = new Region();
        Region third = new Region();
        Nodes.show(first, false);
        Nodes.show(second, false);
        HBox row = new HBox();
        Nodes.addLazily(row, first, second, third);
        assertThat(row.getChildren()).containsExactly(third);
        Nodes.show(second, true);
        Nodes.show(first, true);
        Nodes.show(second, false);
        assertThat(row.getChildren()).containsExactly(first, second, third);
    }

    @Test
    void hiddenChildOfAnEmptyPaneSurvivesAGarbageCollection() {
        BooleanProperty isShown = new SimpleBooleanProperty();
        HBox row = new HBox();
        Nodes.addLazily(row, Nodes.shownWhen(new Region(), isShown));
        System.gc();
        isShown.set(true);
        assertThat(row.getChildren()).hasSize(1);
    }
}
