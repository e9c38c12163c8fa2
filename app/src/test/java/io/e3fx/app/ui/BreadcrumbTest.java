package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

@ExtendWith(FxExtension.class)
@Tag("extended")
class BreadcrumbTest {

    private static final int WIDTH = 400;

    private final List<TreePath> opened = new CopyOnWriteArrayList<>();

    @Test
    void pressingSpaceOnSegmentOpensItsDirectoryWithoutShorteningPath(FxRobot robot) {
        robot.interact(() -> {
            Breadcrumb bar = show("/my_app/db/url");
            assertThat(drawn(bar)).containsExactly("/", "my_app", "db", "url");
            Node link = bar.getChildrenUnmodifiable().get(2);
            assertThat(link.isFocusTraversable()).isTrue();
            assertThat(link.getAccessibleText()).isEqualTo("/my_app/db");
            for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
                link.fireEvent(new KeyEvent(type, "", "", KeyCode.SPACE, false, false, false, false));
            }
            assertThat(opened).containsExactly(TreePath.of("/my_app/db"));
            assertThat(drawn(bar)).hasSize(4);
        });
    }

    @Test
    void shortensLongestSegmentToFitPath(FxRobot robot) {
        robot.interact(() -> {
            Breadcrumb bar = show("/app/" + "long".repeat(50) + "/url");
            assertThat(drawn(bar)).startsWith("/", "app").endsWith("url");
            assertThat(drawn(bar).get(2)).contains("...");
            assertThat(bar.getChildrenUnmodifiable()
                            .getLast()
                            .getBoundsInParent()
                            .getCenterX())
                    .isLessThan(WIDTH);
        });
    }

    @Test
    void longPathKeepsItsLastSegmentsWhole(FxRobot robot) {
        robot.interact(() -> {
            String parent = "/directory".repeat(20);
            Breadcrumb bar = show(parent + "/kube-system/coredns-5d78c9869d-abcde");
            assertThat(drawn(bar)).startsWith("\u22EF").endsWith("kube-system", "coredns-5d78c9869d-abcde");
            long omitted = bar.getChildrenUnmodifiable().stream()
                    .filter(link -> !link.isVisible())
                    .count();
            ((Button) bar.getChildrenUnmodifiable().getFirst()).fire();
            assertThat(opened).containsExactly(TreePath.of("/directory".repeat((int) omitted)));
        });
    }

    private Breadcrumb show(String path) {
        Breadcrumb bar = new Breadcrumb(opened::add);
        bar.show(TreePath.of(path));
        Scene scene = new Scene(new HBox(bar), WIDTH, 50);
        scene.getRoot().applyCss();
        scene.getRoot().layout();
        return bar;
    }

    private static List<String> drawn(Breadcrumb bar) {
        return bar.getChildrenUnmodifiable().stream()
                .map(link -> ((Text) link.lookup(".text")).getText())
                .toList();
    }
}
