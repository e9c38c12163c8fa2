package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Everyday tasks that continue after a restart of the app, with the mouse and the keyboard. */
class NextMorningTasksTest extends EditorWindow {

    @Test
    void findsTheUnsavedEditInStagingAndSavesIt() throws Throwable {
        TestCluster production = cluster.twin();
        production.put("/limit", "10");
        put("/limit", "10");
        connect("production", production, () -> {});
        goToLimit();
        connect("staging", cluster, () -> {});
        goToLimit();
        append("0");

        restart(() -> {});

        ConnectionScreen main =
                new ConnectionScreen(driver.robot(), wiring.window().window());
        driver.expect("the edit", () -> driver.isUsable("#save"));
        assertThat(ConnectionScreen.title(main.selected())).isEqualTo("staging");
        assertThat(main.value()).contains("100");
        main.select(main.tabs().getFirst());
        goToLimit();
        assertThat(main.value()).contains("10");
        main.select(main.tabs().getLast());
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        assertThat(get("/limit")).isEqualTo("100");
        assertThat(production.traffic().takeRequests()).noneMatch(SentRequest::isWrite);
    }

    @Test
    void signsInOnceAndMakesOneChangeOnAReadOnlyConnection() throws Throwable {
        put("/limit", "10");
        cluster.enableAuth();
        connect("production", cluster, () -> {
            driver.enter("#connect-user", TestCluster.ROOT.user());
            driver.enter("#connect-password", TestCluster.ROOT.password());
            driver.click("#connection-keychain");
            driver.click("#connect-READ_ONLY");
        });

        restart(() -> cluster.changePassword("root", "rotated"));
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the prompt", () -> driver.hasFocus("#accounts-password"));
        driver.type("rotated\n");
        driver.requireLive(ApiVersion.V3);
        goToLimit();
        driver.click("#read-only");
        driver.click("#allow-writing");
        appendAndSave("1");
        driver.click("#changes-allowed");
        driver.click("#forbid-writing");
        appendAndSave("2");

        assertThat(get("/limit")).isEqualTo("101");
        restart(() -> {});
        driver.advance(Duration.ofSeconds(1));
        driver.requireLive(ApiVersion.V3);
        assertThat(driver.dialogs()).isEmpty();
        assertThat(driver.isUsable("#read-only")).isTrue();
    }

    private void connect(String name, TestCluster target, Runnable fillIn) {
        driver.choose(AppCommand.CONNECT);
        driver.type(target.url());
        driver.enter("#connection-name", name);
        fillIn.run();
        driver.click("#dialog-action");
        driver.requireLive(ApiVersion.V3);
    }

    private void goToLimit() {
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("/limit\n");
        driver.expect("the key", () -> driver.isUsable("#value"));
    }

    private void append(String text) {
        driver.click("#value");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type(text);
    }

    private void appendAndSave(String text) {
        append(text);
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
    }
}
