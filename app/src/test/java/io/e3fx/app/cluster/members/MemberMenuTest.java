package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.MenuItem;
import javafx.stage.Screen;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class MemberMenuTest {

    private MemberMenu menu;

    /**
     * Shows the menu button in a new stage that fits it exactly. The shared stage is unsuitable, because it keeps its
     * size from earlier tests.
     */
    @Start
    void start(Stage shared) {
        Stage stage = new Stage();
        menu = new MemberMenu("etcd1", List::of, (_, _) -> {}, Texts.load());
        stage.setScene(new Scene(menu));
        stage.show();
    }

    @Test
    void openMenuKeepsItsItemsUntilReopened(FxRobot robot) {
        robot.interact(() -> menu.show(List.of(MemberCommand.START, MemberCommand.WIPE), _ -> Optional.empty()));
        robot.clickOn(menu);
        robot.interact(() -> menu.show(List.of(MemberCommand.STOP, MemberCommand.WIPE), _ -> Optional.empty()));
        assertThat(offered()).containsExactly("START-etcd1", "WIPE-etcd1");
        assertThat(menu.getItems()).extracting(MenuItem::isDisable).containsExactly(true, false);
        assertThat(menu.getItems()).extracting(MenuItem::getGraphic).containsOnlyNulls();
        robot.interact(menu::hide);
        robot.clickOn(menu);
        assertThat(offered()).containsExactly("STOP-etcd1", "WIPE-etcd1");
    }

    /** If the menu covered its button, the second click of a double click would run a menu item. */
    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.9})
    void tallMenuDoesNotCoverItsButton(double shareOfScreenWidth, FxRobot robot) {
        Rectangle2D screen = FxExtension.onFx(() -> Screen.getPrimary().getVisualBounds());
        robot.interact(() -> {
            menu.getScene().getWindow().setX(screen.getWidth() * shareOfScreenWidth);
            menu.getScene().getWindow().setY(screen.getHeight() / 2);
            menu.show(Collections.nCopies((int) screen.getHeight() / 36, MemberCommand.KILL), _ -> Optional.empty());
        });
        robot.interact(() -> menu.show());

        Bounds button = FxExtension.onFx(() -> menu.localToScreen(menu.getLayoutBounds()));
        Bounds items = FxExtension.onFx(() -> {
            Node popup = menu.getItems().getFirst().getParentPopup().getSkin().getNode();
            return popup.localToScreen(popup.getLayoutBounds());
        });
        robot.interact(menu::hide);
        assertThat(items.getHeight()).isGreaterThan(screen.getHeight() / 2);
        assertThat(items.contains(button.getCenterX(), button.getCenterY()))
                .as("%s covers %s", items, button)
                .isFalse();
    }

    private List<String> offered() {
        return FxExtension.onFx(() -> menu.getItems().stream()
                .map(MenuItem::getId)
                .filter(Objects::nonNull)
                .toList());
    }
}
