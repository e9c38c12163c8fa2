package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.client.ApiVersion;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** The quick paths for one key write what they show. */
class OneKeyTasksTest extends EditorWindow {

    private static final String CONFIG = "/db/config";

    @Test
    void restoresAnOldVersionAfterShowingWhatThatChanges() {
        openConfigInProduction();
        driver.choose(AppCommand.HISTORY);
        driver.expect("the previous version", () -> driver.shows("sync: true \u2192 false"));
        driver.press(KeyCode.END);
        driver.expect("both fields", () -> driver.showsPartly("\"8MB\" \u2192 \"4MB\""));
        assertThat(driver.showsPartly("sync: removed")).isTrue();

        driver.click("Restore this version");

        assertThat(get(CONFIG)).isEqualTo("{\"mem\":\"4MB\"}");
    }

    @Test
    void noButtonRestoresBelowAnotherDiff() {
        openConfigInProduction();
        driver.choose(AppCommand.HISTORY);
        driver.click("What it changed");
        assertThat(driver.isUsable("#history-previous")).isFalse();
        driver.click("#history-versions");
        driver.press(KeyCode.END);

        driver.click("#dialog-action");

        assertThat(get(CONFIG)).contains("8MB");
        driver.expect("the restore", () -> driver.showsPartly("sync: removed") && driver.shows("Restore this version"));
    }

    @Test
    void undoInProductionShowsWhatItWrites() {
        openConfigInProduction();
        driver.choose(AppCommand.HISTORY);
        driver.click("#history-previous");
        driver.click("#toast-action");

        driver.expect("the undo", () -> driver.shows("sync: false \u2192 true"));
        driver.click("#dialog-action");

        assertThat(get(CONFIG)).contains("true");
    }

    private void openConfigInProduction() {
        put(CONFIG, "{\"mem\":\"4MB\"}");
        put(CONFIG, "{\"mem\":\"8MB\",\"sync\":false}");
        put(CONFIG, "{\"mem\":\"8MB\",\"sync\":true}");
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.reveal(CONFIG);
    }
}
