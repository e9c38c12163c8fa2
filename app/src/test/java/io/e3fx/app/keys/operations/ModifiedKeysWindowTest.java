package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Delete, Move and Set TTL on keys that another client changes after they were shown. */
class ModifiedKeysWindowTest extends KitWindow {
    private ApiVersion api = ApiVersion.V3;

    @ParameterizedTest
    @EnumSource
    void deleteSparesResultsThatNoLongerMatch(ApiVersion version) {
        selectFailedJobs(version);
        write("/jobs/1", "running");
        driver.advance(Duration.ofSeconds(1));
        driver.choose(AppCommand.DELETE);
        confirm();
        assertThat(stored()).contains("running").doesNotContain("failed");
    }

    @ParameterizedTest
    @EnumSource
    void deleteSparesAResultThatChangedAfterItWasSelected(ApiVersion version) {
        selectFailedJobs(version);
        write("/jobs/2", "failed again");
        driver.advance(Duration.ofSeconds(1));
        driver.choose(AppCommand.DELETE);
        confirm();
        assertThat(stored()).contains("/jobs/2").doesNotContain("/jobs/1", "/jobs/3");
    }

    @Test
    void openResultStaysOpenWhenItNoLongerMatches() {
        selectFailedJobs(api);
        write(driver.workspace().keys().shownProperty().get().orElseThrow().text(), "running");
        driver.advance(Duration.ofSeconds(1));
        driver.expect(
                "the same key",
                () -> driver.shows("2 selected") && driver.value().equals("running"));
    }

    @Test
    void lastResultThatNoLongerMatchesLeavesTheSelection() {
        selectFailedJobs(api);
        writeJobs("running");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("no selected row", this::selectsNoResult);
    }

    @ParameterizedTest
    @EnumSource
    void deleteDeselectsAKeyThatChangesBeforeThePreview(ApiVersion version) {
        selectFailedJobs(version);
        Hold read = cluster.traffic().holdNextRequest(SentRequest::isRead);
        driver.press(KeyCode.DELETE);
        writeJobs("running");
        read.release();
        driver.expect(
                "the new value",
                () -> driver.showsPartly("modified, now: running") && driver.showsPartly("deselected"));
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        assertThat(stored()).contains("/jobs/1", "/jobs/2", "/jobs/3");
    }

    @ParameterizedTest
    @EnumSource
    void deletesABusyKeyAnywayAndUndoRestoresItsLastValue(ApiVersion version) {
        api = version;
        writeJobs("first");
        openPage(api);
        driver.reveal("/jobs/1");
        driver.expect("the focus in the tree", () -> driver.hasFocus(".key-lines"));
        driver.choose(AppCommand.DELETE);
        write("/jobs/1", "second");
        confirm();
        driver.expect("the offer", () -> driver.shows("New value: second") && driver.shows("Delete anyway"));
        write("/jobs/1", "third");
        confirm();
        assertThat(stored()).doesNotContain("/jobs/1");
        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        driver.advance(Duration.ofSeconds(1));
        assertThat(stored()).contains("third");
    }

    @ParameterizedTest
    @EnumSource
    void deleteShowsAChangeAtTheEndOfALongValue(ApiVersion version) {
        api = version;
        String start = "{\"slots\":\"" + "x".repeat(500) + "\",\"position\":";
        writeJobs(start + "1}");
        openPage(api);
        driver.reveal("/jobs/1");
        driver.choose(AppCommand.DELETE);
        write("/jobs/1", start + "2}");
        write("/jobs/1", start + "3}");
        confirm();
        driver.expect("the change", () -> driver.shows("position: 1 \u2192 3") && driver.shows("Delete anyway"));
    }

    @ParameterizedTest
    @EnumSource
    void moveDeselectsAModifiedKey(ApiVersion version) {
        selectFailedJobs(version);
        driver.choose(AppCommand.RENAME);
        write("/jobs/1", "running");
        driver.enter("#transfer-place", "/to");
        confirm();
        driver.expect("the new value", () -> driver.showsPartly("modified, now: running"));
        confirm();
        assertThat(stored()).contains("/jobs/1", "/to/2", "/to/3").doesNotContain("/to/1");
    }

    @ParameterizedTest
    @EnumSource
    void ttlAsksAboutAModifiedKeyAndSparesOneThatChangesLater(ApiVersion version) {
        selectFailedJobs(version);
        driver.choose(AppCommand.TTL);
        driver.expect("the keys", () -> driver.count(".dialog-path") == 3);
        write("/jobs/1", "running");
        driver.type("5");
        confirm();
        driver.expect("the new value", () -> driver.showsPartly("modified, now: running"));
        write("/jobs/2", "running");
        confirm();
        driver.advance(Duration.ofSeconds(10));
        assertThat(stored()).contains("/jobs/2").doesNotContain("/jobs/1", "/jobs/3");
    }

    @Test
    void previewsOfManyResultsAreBatched() {
        for (int i = 4; i <= 3_000; i++) {
            write("/jobs/" + i, "failed");
        }
        selectFailedJobs(api);
        var _ = cluster.traffic().takeRequests();
        driver.choose(AppCommand.DELETE);
        driver.expect("the preview", () -> driver.showsPartly("Delete 3,000 keys"));
        assertThat(cluster.traffic().takeRequests().size()).isLessThan(100);
        driver.click("#dialog-cancel");

        driver.choose(AppCommand.RENAME);
        driver.enter("#transfer-place", "/to");
        confirm();
        assertThat(cluster.traffic().takeRequests().size()).isLessThan(200);
        driver.expect("the preview", () -> driver.isUsable("#differences-table"));
    }

    @Test
    void partlySkippedDeleteOffersUndo() {
        selectFailedJobs(api);
        driver.choose(AppCommand.DELETE);
        driver.expect("the preview", () -> driver.showsPartly("Delete 3 keys"));
        write("/jobs/1", "running");
        confirm();
        assertThat(stored()).contains("running").doesNotContain("failed");
        driver.click("#toast-action");
        driver.advance(Duration.ofSeconds(1));
        assertThat(stored()).contains("running", "/jobs/2", "/jobs/3");
    }

    @Test
    void searchKeepsTheOpenKeysControls() {
        writeJobs("failed");
        openPage(api);
        driver.reveal("/jobs/1");
        driver.choose(SearchTool.OPEN);
        driver.type("2");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("no selected row", this::selectsNoResult);
        driver.openTtl();
        driver.expect("the TTL field", () -> driver.isUsable("#ttl-typed"));
        driver.click("#delete");
        confirm();
        assertThat(stored()).contains("/jobs/2").doesNotContain("/jobs/1");
    }

    private boolean selectsNoResult() {
        return driver.isUsable("#search-results")
                && !driver.isUsable("#search-selected")
                && driver.workspace().keys().selection().count() == 0;
    }

    private void selectFailedJobs(ApiVersion version) {
        api = version;
        writeJobs("failed");
        openPage(api);
        driver.choose(SearchTool.OPEN);
        driver.type("failed");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-values");
        driver.advance(Duration.ofSeconds(1));
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.advance(Duration.ofSeconds(1));
    }

    private void confirm() {
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(1));
    }

    private void writeJobs(String value) {
        for (int i = 1; i <= 3; i++) {
            write("/jobs/" + i, value);
        }
    }

    private void write(String key, String value) {
        if (api == ApiVersion.V3) {
            put(key, value);
        } else {
            cluster.http("PUT", "/v2/keys" + key + "?value=" + value.replace(' ', '+'), "");
        }
    }

    /** All keys and values as text. */
    private String stored() {
        return api == ApiVersion.V3
                ? cluster.entries().toString()
                : cluster.http("GET", "/v2/keys/?recursive=true", "");
    }
}
