package io.e3fx.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.util.WaitForAsyncUtils;

/** Tests the app's startup. */
@ExtendWith(FxExtension.class)
@Tag("extended")
class BrowserIT {

    private Path home;

    /** Not deleted, because the app may still write its settings. Quitting it would end JavaFX for all other tests. */
    @BeforeEach
    void createHome() throws IOException {
        home = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "browser-home");
    }

    @Test
    void startsWithWarningWhenSettingsAreTruncated(FxRobot robot) throws Exception {
        Path file = home.resolve("settings.json");
        Files.writeString(file, "{\"version\":1,\"appearance\":\"DA");
        System.setProperty(Browser.HOME_PROPERTY, home.toString());
        try {
            Browser browser = FxExtension.onFx(Browser::new);
            browser.init();
            robot.interact(() -> browser.start(new Stage()));
            String notice = "Could not read the settings";
            WaitForAsyncUtils.waitFor(
                    10,
                    TimeUnit.SECONDS,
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
    @Timeout(60)
    void secondProcessOpensItsFileInTheFirstWindow(FxRobot robot) throws Exception {
        var first = (SingleInstance.Claim.Acquired)
                Wiring.singleInstance(Optional.of(home)).claim(List.of());
        System.setProperty(Browser.HOME_PROPERTY, home.toString());
        Process second = app("backup.db").directory(home.toFile()).start();
        try (var _ = first.lock()) {
            robot.interact(() -> new Browser().start(new Stage()));

            assertThat(second.waitFor()).isZero();
            String file = home.toRealPath().resolve("backup.db").toString();
            WaitForAsyncUtils.waitFor(
                    30,
                    TimeUnit.SECONDS,
                    () -> FxExtension.onFx(() -> robot.lookup(
                                    (Node node) -> node instanceof TextField field && file.equals(field.getText()))
                            .tryQuery()
                            .isPresent()));
        } finally {
            second.destroy();
            System.clearProperty(Browser.HOME_PROPERTY);
            robot.interact(() -> List.copyOf(Window.getWindows()).reversed().forEach(Window::hide));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Timeout(60)
    void reportsUnusableDisplay() throws Exception {
        Process app = app().start();

        assertThat(app.inputReader(UTF_8).lines().toList().getLast()).startsWith("e3fx: cannot open a window (");
        assertThat(app.waitFor()).isEqualTo(1);
    }

    private ProcessBuilder app(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-D" + Browser.HOME_PROPERTY + "=" + home,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName())
                .redirectErrorStream(true);
        builder.environment().put("DISPLAY", "none");
        builder.command().addAll(List.of(arguments));
        return builder;
    }
}
