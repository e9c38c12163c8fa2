package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.diagnostics.Diagnostics;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.client.ApiVersion;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import org.junit.jupiter.api.Test;

class MenuBarTest extends KitWindow {

    @Test
    void omitsWhatDoesNotApplyAndDisablesWhatIsUnavailable() {
        put("/app/key", "value");
        connect();
        assertOmitted(AppCommand.NEW_IN_ORDER, AppCommand.NEW_DIRECTORY, AppCommand.CLIENT_FAULT);
        assertThat(driver.menuItem(AppCommand.SAVE)).matches(item -> item.isVisible() && item.isDisable());

        driver.switchTo(ApiVersion.V2);

        assertOmitted(AppCommand.HISTORY, AppCommand.SAVE_ALL);
        assertThat(driver.menuItem(AppCommand.NEW_IN_ORDER)).matches(item -> item.isVisible() && !item.isDisable());
    }

    @Test
    void helpHasWhatsNewInSixItems() {
        assertThat(menus().getLast().getItems())
                .filteredOn(item -> !(item instanceof SeparatorMenuItem))
                .contains(driver.menuItem(Diagnostics.WHATS_NEW))
                .hasSize(6);
    }

    private void assertOmitted(AppCommand... commands) {
        for (AppCommand command : commands) {
            MenuItem item = driver.menuItem(command);
            assertThat(item.isVisible()).as(command.name()).isEqualTo(Shortcuts.IS_MAC);
            assertThat(item.isDisable()).as(command.name()).isTrue();
        }
        menus().forEach(MenuBarTest::assertTidy);
    }

    /** No submenu is empty, and each separator is between two items. */
    private static void assertTidy(Menu menu) {
        List<MenuItem> shown = menu.getItems().filtered(MenuItem::isVisible);
        assertThat(shown.stream()
                        .map(item -> item instanceof SeparatorMenuItem ? "-" : "x")
                        .collect(Collectors.joining()))
                .as(menu.getText())
                .matches("x+(-x+)*");
        for (MenuItem item : shown) {
            if (item instanceof Menu submenu) {
                assertTidy(submenu);
            }
        }
    }

    private List<Menu> menus() {
        return FxExtension.onFx(
                () -> driver.robot().lookup(".menu-bar").queryAs(MenuBar.class).getMenus());
    }
}
