package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class FittedDialogPaneTest {

    private Stage owner;

    @Start
    void start(Stage stage) {
        owner = stage;
        stage.setScene(new Scene(new Region(), 500, 300));
        stage.show();
    }

    @Test
    void screenTakesPrecedenceOverMinimumSize(FxRobot robot) {
        robot.interact(() -> {
            Rectangle2D screen = Screens.boundsOf(owner);
            Stage window = new Stage();
            window.setMinWidth(screen.getWidth() + 20);
            window.setMinHeight(screen.getHeight() + 20);

            Screens.limitMinimumSize(window);

            assertThat(window.getMinWidth()).isLessThan(screen.getWidth());
            assertThat(window.getMinHeight()).isLessThan(screen.getHeight());
        });
    }

    @Test
    void narrowDialogOpensInTheCentre(FxRobot robot) {
        Dialog<ButtonType> dialog = FxExtension.onFx(() -> Dialogs.create(owner, "Narrow", new Label("Text")));
        robot.interact(() -> {
            dialog.getDialogPane().setMinWidth(460);
            Dialogs.showCentred(dialog);
        });

        assertThat(dialog.getX() + dialog.getWidth() / 2).isEqualTo(owner.getX() + owner.getWidth() / 2);
        robot.interact(dialog.getDialogPane().getScene().getWindow()::hide);
    }

    @Test
    void dialogRegainsItsSizeAfterItWasMaximized(FxRobot robot) {
        Dialog<ButtonType> dialog = FxExtension.onFx(() -> Dialogs.create(owner, "Small", new Label("Some text")));
        robot.interact(dialog::show);
        Stage window = (Stage) dialog.getDialogPane().getScene().getWindow();
        double width = window.getWidth();

        // GTK reports the new size first.
        robot.interact(() -> window.setWidth(Screens.boundsOf(window).getWidth()));
        robot.interact(() -> window.setMaximized(true));
        robot.interact(() -> window.setMaximized(false));

        assertThat(window.getWidth()).isEqualTo(width);
    }

    @Test
    void dialogGrowsUpwardsRatherThanPastItsOwner(FxRobot robot) {
        Region content = new Region();
        content.setPrefSize(300, 20);
        robot.interact(() -> owner.setY(0));
        Dialog<ButtonType> dialog = FxExtension.onFx(() -> Dialogs.create(owner, "Growing", content));
        robot.interact(dialog::show);
        robot.interact(dialog.getDialogPane()::layout);
        double added = owner.getHeight() - dialog.getHeight() - 10;

        robot.interact(() -> content.setPrefHeight(20 + added));
        robot.interact(dialog.getDialogPane()::layout);

        assertThat(dialog.getHeight()).isGreaterThan(added);
        assertThat(dialog.getY() + dialog.getHeight()).isLessThanOrEqualTo(owner.getY() + owner.getHeight());
    }

    @Test
    void dialogIsNotMovedWhileGtkReportsTheCornerOfTheScreen(FxRobot robot) throws Exception {
        Region content = new Region();
        content.setPrefSize(300, 20);
        Dialog<ButtonType> dialog = FxExtension.onFx(() -> Dialogs.create(owner, "Opening", content));
        robot.interact(dialog::show);
        robot.interact(dialog.getDialogPane()::layout);
        double centred = dialog.getY();
        double height = dialog.getHeight();
        // The headless platform has no title bars.
        Method setTitleHeight = Scene.class.getDeclaredMethod("setY", double.class);
        setTitleHeight.setAccessible(true);

        double placed = FxExtension.onFx(() -> {
            setTitleHeight.invoke(dialog.getDialogPane().getScene(), 20);
            dialog.setX(0);
            dialog.setY(-20);
            dialog.getDialogPane().layout();
            return dialog.getY();
        });
        robot.interact(() -> dialog.setY(centred));
        robot.interact(dialog.getDialogPane()::layout);

        assertThat(placed).isEqualTo(-20);
        assertThat(dialog.getHeight()).isGreaterThan(height + 20);
    }

    @Test
    void tallDialogIsNeverTallerThanTheScreen(FxRobot robot) {
        double screenHeight = FxExtension.onFx(() -> Screens.boundsOf(owner).getHeight());
        Region content = new Region();
        content.setPrefSize(300, 3 * screenHeight);
        Dialog<ButtonType> dialog = FxExtension.onFx(() -> Dialogs.create(owner, "Tall", content));
        List<Double> heights = new ArrayList<>();
        dialog.heightProperty().addListener((_, _, height) -> heights.add(height.doubleValue()));

        robot.interact(dialog::show);
        robot.interact(() -> dialog.setResult(ButtonType.CLOSE));

        assertThat(heights).contains(screenHeight).allMatch(height -> height <= screenHeight);
    }
}
