package io.e3fx.app.keys.tabs;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.TreePath;
import org.junit.jupiter.api.Test;

class VisitedKeysTest {

    private static final TreePath A = TreePath.of("/a");
    private static final TreePath B = TreePath.of("/b");
    private static final TreePath C = TreePath.of("/c");

    @Test
    void visitAfterGoingBackClearsForwardHistory() {
        VisitedKeys back = VisitedKeys.NONE.visit(A).visit(B).move(-1);
        assertThat(back.canMove(-1)).isFalse();
        assertThat(back.visit(A).move(1).current()).isEqualTo(B);
        assertThat(back.visit(C).keys()).containsExactly(A, C);
        assertThat(back.visit(C).canMove(1)).isFalse();
    }

    @Test
    void keepsOnlyNewestVisits() {
        VisitedKeys visited = VisitedKeys.NONE;
        for (int i = 0; i <= VisitedKeys.MAX_KEYS; i++) {
            visited = visited.visit(TreePath.of("/" + i));
        }
        assertThat(visited.keys())
                .hasSize(VisitedKeys.MAX_KEYS)
                .startsWith(TreePath.of("/1"))
                .endsWith(visited.current());
    }
}
