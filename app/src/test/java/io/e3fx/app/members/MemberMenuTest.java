package io.e3fx.app.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.fx.Texts;
import java.util.List;
import java.util.Objects;
import javafx.scene.Scene;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class MemberMenuTest {

    private MemberMenu menu;

    @Start
    void start(Stage stage) {
        menu = new MemberMenu("etcd1", _ -> {}, Texts.load());
        stage.setScene(new Scene(menu));
        stage.show();
    }

    @Test
    void anOpenMenuStaysAsItIsUntilItIsOpenedAgain(FxRobot robot) {
        robot.interact(() -> menu.show(List.of(MemberCommand.START, MemberCommand.WIPE)));
        robot.clickOn(menu);
        robot.interact(() -> menu.show(List.of(MemberCommand.STOP, MemberCommand.WIPE)));
        assertThat(offered()).containsExactly("START-etcd1", "WIPE-etcd1");
        robot.interact(menu::hide);
        robot.clickOn(menu);
        assertThat(offered()).containsExactly("STOP-etcd1", "WIPE-etcd1");
    }

    private List<String> offered() {
        return FxExtension.onFx(() -> menu.getItems().stream()
                .map(MenuItem::getId)
                .filter(Objects::nonNull)
                .toList());
    }
}
