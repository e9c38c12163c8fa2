package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.Wiring;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.Theme;
import java.time.Duration;
import java.util.Optional;
import javafx.application.Application;
import javafx.application.ColorScheme;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.stage.Screen;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** Tests how the window responds to the window manager and the desktop's settings. */
class DesktopWindowTest extends KitWindow {

    @Test
    void storesNormalBoundsOfAMaximizedWindowWithoutQuitting() {
        Stage stage = stage();
        changeAndRest(() -> {
            stage.setX(10);
            stage.setY(20);
            stage.setWidth(940);
            stage.setHeight(620);
        });
        assertThat(storedBounds()).contains(new Settings.Bounds(10, 20, 940, 620, false));

        // The new size can arrive before the new state.
        driver.robot().interact(() -> stage.setWidth(990));
        changeAndRest(() -> stage.setMaximized(true));
        assertThat(storedBounds()).contains(new Settings.Bounds(10, 20, 940, 620, true));

        changeAndRest(() -> {
            stage.setMaximized(false);
            stage.setX(0);
            stage.setY(0);
            stage.setWidth(Screen.getPrimary().getBounds().getWidth());
            stage.setHeight(Screen.getPrimary().getBounds().getHeight());
        });
        assertThat(storedBounds()).contains(new Settings.Bounds(10, 20, 940, 620, false));
    }

    @Test
    void menuClosesWhenTheWindowMoves() {
        Stage stage = stage();
        driver.robot().interact(() -> {
            ContextMenu menu = new ContextMenu(new MenuItem("item"));
            menu.show(stage, 50, 50);
            assertThat(menu.isShowing()).isTrue();
            stage.setY(30);
            assertThat(menu.isShowing()).isFalse();
        });
    }

    @Test
    void onlyTheSystemThemeFollowsTheDesktop() {
        Theme theme = wiring.theme();
        driver.robot().interact(() -> {
            theme.appearanceProperty().set(Settings.Appearance.SYSTEM);
            theme.setDesktopScheme(Optional.of(ColorScheme.DARK));
            assertThat(Application.getUserAgentStylesheet()).contains("dark");
            theme.appearanceProperty().set(Settings.Appearance.LIGHT);
            assertThat(Application.getUserAgentStylesheet()).contains("light");
        });
    }

    private Stage stage() {
        return (Stage) driver.robot().lookup(".menu-bar").query().getScene().getWindow();
    }

    private void changeAndRest(Runnable change) {
        driver.robot().interact(change);
        for (int round = 0; round < 3; round++) {
            kit.clock().advance(Duration.ofMillis(500));
            driver.settle();
        }
    }

    private Optional<Settings.Bounds> storedBounds() {
        return Wiring.settingsFile(Optional.of(home)).load().settings().bounds();
    }
}
