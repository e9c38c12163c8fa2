package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.icons.Icon;
import javafx.scene.Scene;
import javafx.scene.control.ButtonType;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

@ExtendWith(FxExtension.class)
class RequestDialogTest {

    @Test
    void dialogWithLongParagraphIsCentredOnItsOwner(FxRobot robot) {
        robot.interact(() -> {
            Stage owner = new Stage();
            owner.setScene(new Scene(new Pane(), 900, 600));
            owner.getScene().getStylesheets().add("data:text/css,.request-dialog{-fx-max-width:560px;}");
            owner.show();
            RequestDialog dialog = new RequestDialog(owner, Icon.WARNING, "Title", ButtonType.OK, "Cancel") {
                @Override
                protected void send() {}
            };
            dialog.content().getChildren().add(RequestDialog.message("A long paragraph. ".repeat(20)));
            try {
                dialog.show();
                assertThat(centre(dialog.content().getScene().getWindow())).isCloseTo(centre(owner), within(20.0));
            } finally {
                dialog.close();
                owner.hide();
            }
        });
    }

    private static double centre(Window window) {
        return window.getX() + window.getWidth() / 2;
    }
}
