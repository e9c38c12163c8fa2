package io.e3fx.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.util.WaitForAsyncUtils;

/** Tests the app's startup. */
@ExtendWith(FxExtension.class)
class BrowserIT {

    @TempDir
    Path home;

    @Test
    void startsWithWarningWhenSettingsAreTruncated(FxRobot robot) throws Exception {
        Path file = home.resolve("settings.json");
        Files.writeString(file, "{\"version\":1,\"appearance\":\"DA");
        System.setProperty(Browser.HOME_PROPERTY, home.toString());
        try {
            Browser browser = new Browser();
            browser.init();
            robot.interact(() -> browser.start(new Stage()));
            String notice = "Could not read the settings";
            WaitForAsyncUtils.waitFor(
                    10,
                    java.util.concurrent.TimeUnit.SECONDS,
                    () -> robot.lookup((javafx.scene.text.Text text) ->
                                    text.getText().contains(notice)
                                            && text.getText().contains(".damaged"))
                            .tryQuery()
                            .isPresent());
            assertThat(home.resolve("settings.json.damaged")).exists();
        } finally {
            System.clearProperty(Browser.HOME_PROPERTY);
            robot.interact(() -> List.copyOf(Window.getWindows()).forEach(Window::hide));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Timeout(60)
    void reportsUnusableDisplay() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-D" + Browser.HOME_PROPERTY + "=" + home,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName())
                .redirectErrorStream(true);
        builder.environment().put("DISPLAY", "none");

        Process app = builder.start();

        assertThat(app.inputReader(UTF_8).lines().toList().getLast()).startsWith("e3fx: cannot open a window (");
        assertThat(app.waitFor()).isEqualTo(1);
    }
}
