package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.Bytes;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.V3Request;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The app on etcd 3.5.0, which panics if a read-only transaction is cancelled. */
class OlderEtcdWindowTest extends KitWindow {
    @BeforeEach
    void fill() {
        cluster = kit.cluster(1, MemberFlags.ETCD_3_5_0);
        for (int i = 0; i < 40; i++) {
            put("/app/d" + i % 2 + "/k" + i, "value");
        }
        put("/app/d1", "own key");
        put("/one", "first");
        put("/one", "second");
    }

    @AfterEach
    void sentNoReadOnlyTxn() {
        assertThat(cluster.traffic().takeRequests())
                .as("the requests, with those of the health check")
                .anyMatch(SentRequest.named("Alarm"))
                .noneMatch(SentRequest::isReadOnlyTxn);
    }

    @Test
    void browsesSearchesPlansAndExports() throws Exception {
        connect();
        driver.reveal("/app/d0");
        driver.choose(AppCommand.DUPLICATE);
        driver.advance(Duration.ofSeconds(2));
        driver.click("#dialog-action");
        driver.expect("the plan", () -> driver.shows("Duplicate 20 keys"));
        driver.click("#dialog-action");
        driver.expect("the copy", () -> cluster.entries().size() == 62);

        Path file = home.resolve("keys.json");
        driver.choose(AppCommand.EXPORT);
        driver.expect("the keys", () -> driver.showsPartly("Read at revision"));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-place")
                        .queryTextInputControl()
                        .setText(file.toString()));
        driver.click("#dialog-action");
        driver.expect("the file", () -> Files.exists(file));

        driver.choose(SearchTool.OPEN);
        driver.type("k39");
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the match", () -> driver.showsPartly("1 match in"));
        driver.click("#search-close");

        driver.reveal("/one");
        driver.choose(AppCommand.HISTORY);
        driver.expect("the versions", () -> driver.hasFocus("#history-versions"));
        driver.press(KeyCode.DOWN);
        driver.click("#history-browse");
        driver.expect("the old version", () -> driver.value().equals("first"));

        try (V3Client client = new V3Client(cluster.endpoints(), kit.options())) {
            ClusterScan du = new ClusterScan(client, new FactsReader(kit.options(), Optional.empty())::metrics);
            var _ = kit.clock().call(() -> du.run(Bytes.EMPTY, '/', (_, _) -> {}));
        }
    }

    @Test
    void deletesFromAFullDatabaseOnlyWithConsentAndUndoesThatLater() {
        Alarm alarm = new Alarm(cluster.member("m1").id().value(), Alarm.Kind.NOSPACE);
        connect();
        cluster.commit(new V3Request.Arm(alarm));
        driver.advance(Duration.ofSeconds(2));
        driver.reveal("/app/d0");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        driver.expect("the advice", () -> driver.showsToast("Delete again, and select"));
        assertThat(cluster.entries()).hasSize(42);

        deleteUnguarded("/app/d0", 22);
        deleteUnguarded("/app/d1", 1);
        deleteUnguarded("/one", 0);

        cluster.commit(new V3Request.Disarm(cluster.member("m1").id().value(), alarm.kind()));
        for (int i = 0; i < 3; i++) {
            driver.advance(Duration.ofSeconds(2));
            driver.choose(ChangesTool.UNDO);
        }
        driver.expect("all keys", () -> cluster.entries().size() == 42);
    }

    @Test
    void warnsThatALargeUnguardedDeleteIsSlow() {
        for (int i = 0; i < 33; i++) {
            put("/large/all/" + i, "x".repeat(1 << 20));
        }
        connect();
        cluster.commit(new V3Request.Arm(new Alarm(cluster.member("m1").id().value(), Alarm.Kind.NOSPACE)));
        driver.advance(Duration.ofSeconds(2));
        driver.reveal("/large");
        driver.choose(AppCommand.DELETE);
        driver.expect("the preview", () -> driver.showsPartly("runs in batches"));
        assertThat(driver.showsPartly("each key takes two requests")).isFalse();

        driver.click("#delete-unguarded");
        assertThat(driver.showsPartly("each key takes two requests")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private void deleteUnguarded(String path, int remainingKeys) {
        driver.reveal(path);
        driver.choose(AppCommand.DELETE);
        driver.click("#delete-unguarded");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the delete of " + path, () -> cluster.entries().size() == remainingKeys);
    }
}
