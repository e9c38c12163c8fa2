package io.e3fx.app.keys.drafts;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A draft that can be neither stored nor saved is not lost silently. */
class FailedWritesWindowTest extends KitWindow {

    private final AtomicInteger quits = new AtomicInteger();
    private Path obstacle;

    @BeforeEach
    void editWithoutDraftFolder() throws IOException {
        obstacle = Files.createFile(home.resolve("drafts"));
        put("/motd", "hello");
        connect();
        driver.robot().interact(() -> wiring.window().onQuit(quits::incrementAndGet));
        driver.reveal("/motd");
        driver.choose(AppCommand.EDIT);
    }

    @Test
    void draftSaysThatItIsNotStoredUntilARetrySucceeds() throws IOException {
        driver.type("x");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the state", () -> driver.shows("Draft not stored on disk"));

        Files.delete(obstacle);
        driver.advance(Duration.ofSeconds(10));
        driver.expect("a stored draft", () -> driver.showsPartly("Draft of revision"));
    }

    @Test
    void quitAsksOnlyWhileTheDraftCannotBeStored() throws IOException {
        driver.type("x");
        driver.choose(AppCommand.QUIT);
        driver.expect(
                "the question", () -> driver.shows("Quit and lose 1 draft?") && driver.hasFocus("#dialog-cancel"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.ESCAPE);
        assertThat(quits).hasValue(0);

        driver.choose(AppCommand.QUIT);
        driver.click("Quit anyway");
        assertThat(quits).hasValue(1);

        Files.delete(obstacle);
        driver.choose(AppCommand.QUIT);
        driver.settle();
        assertThat(quits).hasValue(2);
    }

    @Test
    void logsShownErrorsWithTheirCauses() {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(appLog());
        try {
            driver.type("hunter");
            driver.advance(Duration.ofSeconds(1));
            cluster.members().getFirst().kill();
            driver.advance(Duration.ofSeconds(30));
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }

        assertThat(home.resolve("e3fx.log"))
                .content()
                .contains("DraftFiles.save", "RestoredDrafts.warn", "UNREACHABLE", "OutageView")
                .doesNotContain("hunter", "hello", "motd", home.toString(), cluster.url());
    }
}
