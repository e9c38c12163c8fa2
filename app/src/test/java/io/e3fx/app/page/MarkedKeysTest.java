package io.e3fx.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.Test;

class MarkedKeysTest {

    private final MarkedKeys marked = new MarkedKeys();
    private final List<List<String>> remembered = new ArrayList<>();

    @Test
    void savesMarksAfterEachToggle() {
        marked.open(
                new SimpleObjectProperty<>(List.of(TreePath.of("/old"))),
                keys -> remembered.add(keys.stream().map(TreePath::toString).toList()));
        assertThat(remembered).isEmpty();
        marked.toggle(TreePath.of("/new"));
        marked.toggle(TreePath.of("/old"));
        assertThat(marked.pathsProperty().get()).containsExactly(TreePath.of("/new"));
        assertThat(remembered).containsExactly(List.of("/old", "/new"), List.of("/new"));
    }

    @Test
    void savesKeysMarkedBeforeClusterIdIsKnown() {
        marked.toggle(TreePath.of("/early"));
        marked.open(
                new SimpleObjectProperty<>(List.of(TreePath.of("/old"))),
                keys -> remembered.add(keys.stream().map(TreePath::toString).toList()));
        assertThat(remembered).containsExactly(List.of("/old", "/early"));
    }

    @Test
    void limitsNumberOfMarks() {
        for (int number = 0; number < MarkedKeys.MAX_MARKS; number++) {
            assertThat(marked.toggle(TreePath.of("/" + number))).isTrue();
        }
        assertThat(marked.toggle(TreePath.of("/more"))).isFalse();
        assertThat(marked.toggle(TreePath.of("/0"))).isTrue();
    }
}
