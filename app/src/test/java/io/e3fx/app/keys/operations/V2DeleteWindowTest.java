package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleting a v2 directory takes only the keys that the user has seen. */
class V2DeleteWindowTest extends KitWindow {

    @Test
    void keyThatAProgramAddsDuringTheQuestionStays() {
        openQueue();
        driver.choose(AppCommand.DELETE);
        driver.expect("the count", () -> driver.isUsable("Delete 2 keys"));
        assertThat(driver.showsPartly("This deletes 2 keys. Hidden")).isTrue();

        cluster.putV2("/queue/late", "not seen");
        driver.click("Delete 2 keys");

        assertThat(exists("/queue/late")).isTrue();
        assertThat(exists("/queue/a")).isFalse();
        driver.expect("what stayed", () -> driver.showsToast("/queue/late"));
        driver.click("#toast-action");
        driver.expect("the undone delete", () -> exists("/queue/a") && exists("/queue/b"));
    }

    @Test
    void hiddenKeysGoOnlyIfTheUserThenAsks() {
        cluster.putV2("/queue/_owner", "hidden");
        openQueue();
        driver.choose(AppCommand.DELETE);
        driver.expect("the count", () -> driver.isUsable("Delete 2 keys"));
        assertThat(driver.isUsable("#delete-unlisted")).isFalse();
        driver.click("Delete 2 keys");
        assertThat(exists("/queue/_owner")).isTrue();
        driver.expect("what stayed", () -> driver.showsToast("hidden keys"));

        driver.reveal("/queue");
        driver.choose(AppCommand.DELETE);
        driver.expect("the count", () -> driver.showsPartly("This deletes only the directory."));
        driver.click("#delete-unlisted");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");

        driver.expect("the result", () -> driver.showsToast("Deleted 1 directory"));
        assertThat(exists("/queue")).isFalse();
    }

    @Test
    void recursiveDeleteInTheWriteDialogShowsThePreview() {
        openQueue();
        driver.choose(AppCommand.WRITE);
        driver.expect("the dialog", () -> driver.isUsable("#write-method"));
        driver.robot()
                .interact(() ->
                        driver.robot().lookup("#write-method").queryComboBox().setValue(WriteForm.Method.DELETE));
        driver.click("#write-recursive");
        driver.click("Send");

        driver.expect("the preview", () -> driver.isUsable("Delete 2 keys"));
        assertThat(exists("/queue/a")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"value=done", "dir=true"})
    void directoryWithANameThatIsNotUtf8CanBeDeletedAsAWhole(String form) {
        // etcd lists such a name with U+FFFD, and then finds no key of that name.
        cluster.http("PUT", "/v2/keys/queue/%EF%BF%BD", form);
        openQueue();
        driver.choose(AppCommand.DELETE);
        driver.expect("the reason", () -> driver.showsPartly("may not be valid UTF-8"));
        assertThat(driver.isUsable("#dialog-action")).isFalse();

        driver.click("#delete-unlisted");
        driver.click("#dialog-action");

        driver.expect("no directory", () -> !exists("/queue"));
    }

    @Test
    void undoOfANewDirectoryNamesTheKeyThatKeepsIt() {
        openPage(ApiVersion.V2);
        driver.choose(AppCommand.NEW_DIRECTORY);
        driver.enter("#new-path", "/queue");
        driver.click("#dialog-action");
        cluster.putV2("/queue/late", "not seen");

        driver.choose(ChangesTool.UNDO);

        driver.expect("what stayed", () -> driver.showsToast("/queue/late: It was added"));
        assertThat(exists("/queue/late")).isTrue();
    }

    private void openQueue() {
        cluster.putV2("/queue/a", "done");
        cluster.putV2("/queue/b", "done");
        openPage(ApiVersion.V2);
        driver.reveal("/queue");
    }

    private boolean exists(String key) {
        return !cluster.http("GET", "/v2/keys" + key, "").contains("errorCode");
    }
}
