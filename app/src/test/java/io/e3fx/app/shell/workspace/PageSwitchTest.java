package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitDriver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import javafx.scene.Node;
import javafx.scene.layout.Background;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** Everyday task 50. Does not extend {@link KitWindow}, whose tag would exclude it from a plain {@code mvn verify}. */
@ExtendWith(FxExtension.class)
class PageSwitchTest {
    private final KitWindow app = new KitWindow() {};

    @BeforeEach
    void start(FxRobot robot, @TempDir Path home) {
        app.home = home;
        app.startApp(robot);
    }

    @AfterEach
    void quit() throws InterruptedException {
        try (TestKit _ = app.kit) {
            app.quitApp();
        }
    }

    @Test
    void highlightTabAndEditorAgreeAfterAnotherPage() {
        KitDriver driver = app.driver;
        app.put("oats", "1");
        app.put("rice", "2");
        app.connect();
        driver.robot().clickOn(row("oats"));
        Background highlight = background("oats");
        assertThat(background("rice")).isNotEqualTo(highlight);

        driver.click("#page-cluster");
        driver.click("#page-keys");
        driver.robot().clickOn(row("rice"));

        driver.expect("the editor", () -> driver.value().equals("2"));
        assertThat(background("rice")).isEqualTo(highlight);
        assertThat(background("oats")).isNotEqualTo(highlight);
        assertThat(driver.robot().lookup(".key-tab-title").queryLabeled().getText())
                .isEqualTo("rice");
    }

    private Background background(String key) {
        return FxExtension.onFx(() -> row(key).getBackground());
    }

    private Region row(String key) {
        return FxExtension.onFx(() -> app.driver
                .robot()
                .lookup(".key-cell")
                .match((Node cell) -> cell.getAccessibleText().contains(key))
                .query());
    }
}
