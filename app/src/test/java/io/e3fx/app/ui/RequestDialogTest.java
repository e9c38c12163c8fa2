package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.icons.Icon;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;

@ExtendWith(FxExtension.class)
@Tag("extended")
class RequestDialogTest {

    @Test
    void dialogWithLongParagraphIsCentredOnItsOwner(FxRobot robot) {
        robot.interact(() -> {
            Stage owner = new Stage();
            owner.setScene(new Scene(new Pane(), 900, 600));
            owner.getScene().getStylesheets().add("data:text/css,.request-dialog{-fx-max-width:560px;}");
            owner.show();
            RequestDialog dialog = new RequestDialog(owner, Icon.WARNING, "Title", "OK", "Cancel") {
                @Override
                protected void send() {}
            };
            dialog.content().getChildren().add(RequestDialog.message("A long paragraph. ".repeat(20)));
            try {
                dialog.show();
                assertThat(centre(dialog.content().getScene().getWindow())).isCloseTo(centre(owner), within(20.0));
                dialog.close();

                var notice = RequestDialog.message("A long paragraph. ".repeat(20));
                Dialogs.show(owner, Icon.INFO, "Title", notice);
                assertThat(centre(notice.getScene().getWindow())).isCloseTo(centre(owner), within(20.0));
            } finally {
                dialog.close();
                owner.hide();
            }
        });
    }

    @Test
    void dialogTracksContentHeightAndCannotBeMadeSmaller(FxRobot robot) {
        Pane content = new Pane();
        Stage owner = FxExtension.onFx(Stage::new);
        robot.interact(() -> {
            owner.setScene(new Scene(new Pane(), 900, 600));
            owner.show();
            content.setPrefSize(400, 100);
            new Form(owner, Icon.WARNING, Texts.load(), "detach").add(content).confirm(() -> {});
        });
        Stage dialog = (Stage) content.getScene().getWindow();
        try {
            double height = dialog.getHeight();
            robot.interact(() -> content.setPrefHeight(300));
            assertThat(dialog.getHeight()).isEqualTo(height + 200).isEqualTo(dialog.getMinHeight());
            robot.interact(() -> dialog.setHeight(80));
            assertThat(dialog.getHeight()).isEqualTo(height + 200);
            robot.interact(() -> content.setPrefHeight(100));
            assertThat(dialog.getHeight()).isEqualTo(height);
        } finally {
            robot.interact(owner::hide);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void enterOnCheckBoxDoesNotToggleItButRunsNonDestructiveAction(boolean isDestructive, FxRobot robot) {
        robot.interact(() -> {
            Stage owner = new Stage();
            owner.setScene(new Scene(new Pane(), 900, 600));
            owner.show();
            CheckBox box = new CheckBox();
            RequestDialog dialog = new RequestDialog(owner, Icon.WARNING, "Title", "OK", "Cancel") {
                @Override
                protected void send() {
                    close();
                }
            };
            dialog.append(box);
            dialog.setDestructive(isDestructive);
            try {
                dialog.show();
                Window window = box.getScene().getWindow();
                box.requestFocus();
                box.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
                box.fireEvent(new KeyEvent(KeyEvent.KEY_RELEASED, "", "", KeyCode.ENTER, false, false, false, false));

                assertThat(box.isSelected()).isFalse();
                assertThat(window.isShowing()).isEqualTo(isDestructive);
            } finally {
                owner.hide();
            }
        });
    }

    private static double centre(Window window) {
        return window.getX() + window.getWidth() / 2;
    }
}
