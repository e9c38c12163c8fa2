package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.client.ApiVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** An existing key loads its value from a file. */
class LoadValueWindowTest extends EditorWindow {

    private static final byte[] BINARY = {-1, 0, '\r', '\n', -2};

    @Test
    void fileIsADraftUntilItIsSavedWithItsExactBytesAndTheKeysLease() throws IOException {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/ca", "old", lease);
        connect();
        focusKey("/ca");

        byte[] text = "\uFEFF证书\r\nmixed\n".getBytes(StandardCharsets.UTF_8);
        for (byte[] content : List.of(text, BINARY, "{\"a\":\"\\u7ef4\"}\n".getBytes(StandardCharsets.UTF_8))) {
            long revision = cluster.revision();
            driver.choose(AppCommand.LOAD_VALUE);
            load(content);
            assertThat(cluster.revision()).isEqualTo(revision);
            driver.press(KeyCode.SHORTCUT, KeyCode.S);
            assertThat(stored("/ca")).isEqualTo(content);
        }
        assertThat(cluster.entry("/ca").orElseThrow().lease()).isEqualTo(lease);
    }

    @Test
    void saysThatItReplacesADraftAndLoadsNothingIntoADeletedKey() throws IOException {
        put("/a", "old");
        connect();
        focusKey("/a");
        driver.type("x");
        driver.choose(AppCommand.LOAD_VALUE);
        driver.expect("the warning", () -> driver.showsPartly("replaces your unsaved draft"));
        driver.click("#dialog-cancel");
        driver.click("#revert");

        driver.choose(AppCommand.LOAD_VALUE);
        cluster.delete("/a");
        load(BINARY);
        driver.expect("the reason", () -> driver.showsPartly("Not loaded: /a"));
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();
    }

    @Test
    void rejectsBinaryDataForV2() throws IOException {
        cluster.http("PUT", "/v2/keys/a?value=old", "");
        openPage(ApiVersion.V2);
        focusKey("/a");
        driver.choose(AppCommand.LOAD_VALUE);
        load(BINARY);

        driver.expect("the reason", () -> driver.showsPartly("not valid UTF-8"));
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();
    }

    private void load(byte[] content) throws IOException {
        Path file = Files.write(home.resolve("value.bin"), content);
        driver.expect("the dialog", () -> driver.isUsable("#value-file"));
        driver.robot().interact(() -> ((TextField) node("#value-file")).setText(file.toString()));
        driver.click("#dialog-action");
    }
}
