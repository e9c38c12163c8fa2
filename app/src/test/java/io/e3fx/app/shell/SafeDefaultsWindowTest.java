package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Accepting or cancelling what the app offers does no harm. */
class SafeDefaultsWindowTest extends KitWindow {

    @Test
    void quittingOrClosingTheTabDuringATaskAsksFirst() {
        put("/jobs/a", "1");
        connect();
        AtomicInteger quits = new AtomicInteger();
        driver.robot().interact(() -> wiring.window().onQuit(quits::incrementAndGet));
        driver.choose(AppCommand.QUIT);
        assertThat(quits).hasValue(1);
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        Hold write = cluster.traffic().holdNextRequest(SentRequest::isWrite);
        driver.click("#dialog-action");

        driver.choose(AppCommand.QUIT);
        driver.expect("the task", () -> driver.showsPartly("v3: Delete /jobs") && driver.hasFocus("#dialog-cancel"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.ESCAPE);
        assertThat(quits).hasValue(1);
        driver.choose(AppCommand.QUIT);
        driver.click("Quit anyway");
        assertThat(quits).hasValue(2);

        driver.choose(AppCommand.OTHER_API);
        driver.click(".marked-tab .tab-close-button");
        driver.click("#dialog-cancel");
        assertThat(driver.hasWorkspace()).isTrue();
        driver.robot().interact(() -> driver.workspace().closeShownTab());
        driver.choose(AppCommand.CLOSE_TAB);
        driver.click("Close anyway");
        assertThat(driver.hasWorkspace()).isFalse();
        write.release();
    }

    @Test
    void previewsNameTheirDestinationAndCancelReturnsToTheSource() {
        TestCluster production = cluster;
        connect();
        driver.choose(AppCommand.PRODUCTION);
        Workspace destination = driver.workspace();
        cluster = kit.cluster();
        put("/a", "1");
        connect();
        Workspace source = driver.workspace();
        driver.reveal("/a");

        driver.choose(AppCommand.COMPARE_WITH);
        driver.expect(
                "the title",
                () -> driver.showsPartly("Compare " + wiring.window().title(source.cluster())));
        driver.click("#dialog-cancel");

        driver.copyToOtherApi();
        driver.click("#dialog-cancel");
        assertThat(driver.workspace()).isSameAs(source);

        driver.copyToOtherCluster();
        driver.expect("the preview", () -> driver.shows("Copy 1 key"));
        assertThat(driver.isUsable("#production-line")).isTrue();
        assertThat(driver.workspace()).as("during the production confirmation").isSameAs(destination);
        driver.click("#dialog-cancel");
        assertThat(driver.workspace()).isSameAs(source);
        assertThat(production.entries()).isEmpty();

        driver.copyToOtherApi();
        driver.click("#dialog-action");
        driver.expect("the copy", () -> driver.isLive(ApiVersion.V2) && driver.isInTree("/a"));
    }

    @Test
    void productionQuestionSaysThatADeleteIsUndone() {
        put("/a", "1");
        connect();
        driver.choose(AppCommand.PRODUCTION);
        driver.reveal("/a");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");

        driver.choose(ChangesTool.UNDO);

        driver.expect("the question", () -> driver.shows("Undo: Delete /a. Create 1 key."));
        driver.click("#dialog-cancel");
    }

    @Test
    void samplesNeedAnEmptyClusterAndAreOneUndoStep() {
        connect();
        MenuItem samples = driver.menuItem(AppCommand.LOAD_SAMPLES);
        for (ApiVersion api : List.of(ApiVersion.V3, ApiVersion.V2)) {
            driver.switchTo(api);
            driver.advance(Duration.ofSeconds(3));
            driver.click("Load sample keys");
            driver.expect("the samples", () -> driver.showsToast("16 sample keys") && samples.isDisable());
            driver.choose(ChangesTool.UNDO);
            driver.expect("an empty tree", () -> driver.shows("No keys yet"));
        }
        assertThat(cluster.entries()).isEmpty();

        put("/real", "1");
        driver.advance(Duration.ofSeconds(3));
        driver.expect("no offer in v2", () -> samples.isDisable() && !driver.shows("Load sample keys"));
    }

    @Test
    void dialogsOnADirectoryLeaveTheKeyOfTheSameNameUnchanged() {
        put("/app", "own");
        put("/app/a", "1");
        long revision = cluster.revision();
        connect();
        driver.reveal("/app");

        driver.choose(AppCommand.WRITE);
        driver.press(KeyCode.ENTER);
        driver.expect("the conflict", () -> driver.isUsable("#dialog-problem"));
        driver.click("#dialog-cancel");

        assertThat(driver.menuItem(AppCommand.TTL).isDisable()).isTrue();
        assertThat(cluster.revision()).isEqualTo(revision);
    }
}
