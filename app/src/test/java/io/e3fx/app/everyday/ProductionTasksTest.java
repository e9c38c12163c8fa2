package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.SentRequest;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Everyday changes on a production cluster, with the mouse and the keyboard. */
class ProductionTasksTest extends KitWindow {

    @BeforeEach
    void openKey() {
        put("/limit", "old");
        put("/limit", "new");
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.reveal("/limit");
    }

    @Test
    void ttlRestoreAndNewKeyEachAskOnce() {
        driver.openTtl();
        driver.type("2 h");
        driver.press(KeyCode.ENTER);
        driver.expect("the change", () -> driver.shows("/limit will expire in 2 h."));
        confirmOnce("Save this change to production");
        assertThat(cluster.entry("/limit").orElseThrow().lease()).isNotZero();

        driver.choose(AppCommand.HISTORY);
        driver.press(KeyCode.END);
        confirmOnce("Changes here go to production");
        assertThat(get("/limit")).isEqualTo("old");

        driver.choose(AppCommand.NEW_KEY);
        driver.enter("#new-path", "/fresh");
        confirmOnce("Changes here go to production");
        assertThat(cluster.entry("/fresh")).isPresent();
    }

    @Test
    void secondEnterDoesNotConfirmATtl() {
        driver.openTtl();
        driver.type("2 h");
        driver.press(KeyCode.ENTER);
        assertThat(driver.dialogs()).hasSize(1);
        driver.press(KeyCode.ENTER);
        assertNothingWritten();
    }

    @Test
    void saveOverAKnownChangeShowsTheConflictWithoutAWrite() {
        driver.click("#edit");
        driver.type("mine");
        put("/limit", "theirs");
        driver.click("#save");
        driver.click("Overwrite with mine");
        confirmOnce("Save this change to production");
        assertThat(get("/limit")).contains("mine");
    }

    @Test
    void undoAsksNoMoreThanItsChangeAndEndsWithItsTab() {
        driver.choose(AppCommand.RENAME);
        driver.expect("the dialog", () -> driver.hasFocus("#transfer-place"));
        driver.type("max\n");
        driver.click("#toast-action");
        assertThat(driver.isUsable("#production-word")).isFalse();
        assertThat(driver.texts()).contains("Undo").anyMatch(text -> text.startsWith("Undo this change in production"));
        driver.click("#dialog-action");
        assertThat(get("/limit")).isEqualTo("new");

        driver.reveal("/limit");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        driver.expect("Undo", () -> driver.isUsable("#toast-action"));
        while (driver.hasWorkspace()) {
            driver.choose(AppCommand.CLOSE_TAB);
        }
        assertThat(driver.isUsable("#toast-action")).isFalse();
    }

    private void confirmOnce(String text) {
        driver.expect(text, () -> driver.showsPartly(text));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertNothingWritten();
        driver.click("#dialog-action");
        assertThat(driver.dialogs()).isEmpty();
        assertThat(cluster.traffic().takeRequests()).anyMatch(SentRequest::isWrite);
    }

    private void assertNothingWritten() {
        assertThat(cluster.traffic().takeRequests())
                .noneMatch(SentRequest.named("LeaseGrant").or(SentRequest::isWrite));
    }
}
