package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import atlantafx.base.controls.Notification;
import atlantafx.base.theme.Styles;
import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import java.util.List;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A result counts the keys that were left. Keeping keys is neither a full success nor an error. */
class ResultsWindowTest extends KitWindow {

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void renameCountsKeysThatStayBehind(ApiVersion api) {
        for (String key : List.of("/cart/db", "/cart/conf", "/cart/extra", "/mail/db", "/mail/conf")) {
            if (api == ApiVersion.V2) {
                cluster.http("PUT", "/v2/keys" + key, "value=1");
            } else {
                put(key, "1");
            }
        }
        openPage(api);

        transfer(AppCommand.RENAME, "/cart", "/mail");
        driver.click("Move 1 key");

        expectToast("Moved 1 key. Kept 2 keys.", Styles.WARNING);
        assertThat(driver.showsToast("/cart/conf: It was not selected in the preview."))
                .isTrue();
        assertThat(driver.isUsable("#toast-action")).isTrue();
    }

    @Test
    void copyCountsKeysThatItDidNotOverwrite() {
        List.of("/a/new", "/a/same", "/a/other", "/b/same").forEach(key -> put(key, "1"));
        put("/b/other", "2");
        connect();

        transfer(AppCommand.DUPLICATE, "/a", "/b");
        driver.click("Duplicate 1 key");

        expectToast("Created 1 key. Kept 1 key.", Styles.WARNING);
    }

    @Test
    void deleteThatKeepsNewerKeysIsNoError() {
        List.of("/jobs/1", "/jobs/2", "/jobs/3").forEach(key -> put(key, "old"));
        connect();
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        driver.expect("the count", () -> driver.shows("Delete 3 keys"));
        List.of("/jobs/3", "/jobs/4").forEach(key -> put(key, "newer"));

        driver.click("#dialog-action");

        expectToast("Deleted 2 keys. Kept 2 keys.", Styles.WARNING);
    }

    @Test
    void moveDoesNotAdviseDeletingHiddenKeys() {
        cluster.putV2("/a/shown", "1");
        cluster.putV2("/a/_hidden", "2");
        openPage(ApiVersion.V2);

        transfer(AppCommand.RENAME, "/a", "/b");
        driver.click("#dialog-action");

        driver.expect("the reason", () -> driver.showsToast("hidden keys"));
        assertThat(driver.showsToast("Also delete hidden keys")).isFalse();
    }

    @Test
    void movedEmptyDirectoryCountsOnce() {
        cluster.http("PUT", "/v2/keys/empty?dir=true", "");
        openPage(ApiVersion.V2);

        transfer(AppCommand.RENAME, "/empty", "/other");
        driver.click("#dialog-action");

        expectToast("Changed 1 directory.", Styles.SUCCESS);
    }

    private void transfer(AppCommand command, String from, String to) {
        driver.reveal(from);
        driver.choose(command);
        driver.enter("#transfer-place", to);
        driver.press(KeyCode.ENTER);
    }

    private void expectToast(String text, String tone) {
        driver.expect(text, () -> driver.showsToast(text));
        List<String> styles = FxExtension.onFx(() -> driver.robot()
                .lookup(node ->
                        node instanceof Notification toast && toast.getMessage().contains(text))
                .query()
                .getStyleClass());
        assertThat(styles).contains(tone);
    }
}
