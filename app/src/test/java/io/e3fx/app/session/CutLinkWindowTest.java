package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CutLinkWindowTest extends KitWindow {
    private static final int KEYS = 100;

    @BeforeEach
    void fill() {
        IntStream.range(0, KEYS).forEach(i -> put("/jobs/" + i, "job " + i));
    }

    @Test
    void unknownDeleteIsSettledAndCanBeUndone() {
        select(AppCommand.DELETE);
        confirmAndCut();
        driver.open("changes");
        assertThat(texts()).contains("/jobs/0   Unknown");
        assertThat(cluster.entries()).isEmpty();
        assertThat(texts())
                .contains("100 items may have been changed")
                .doesNotContain("Nothing was changed", "Kept", "Skipped", "failed.");

        put("/other", "");
        cluster.compact(cluster.revision());
        reconnect();
        assertThat(texts()).contains("It started in " + cluster.endpoints().getFirst());
        driver.click("#interrupted-same");
        assertThat(texts()).contains("Deleted 100 keys. Nothing is left").doesNotContain("may have been changed");
        assertThat(driver.isUsable("#interrupted-continue")).isFalse();
        driver.click("#interrupted-undo");

        assertThat(cluster.entries()).hasSize(KEYS + 1);
        driver.advance(Duration.ofSeconds(1));
        assertThat(texts()).doesNotContain("Interrupted", "/jobs does not exist");
    }

    @Test
    void interruptedMoveIsContinuedAndUndoneAfterARestart() throws Throwable {
        moveAndCut();
        restart(() -> {
            assertThat(home.resolve("journal").toFile().list()).hasSize(1);
            cluster.member("m1").start();
            cluster.compact(cluster.revision());
        });
        connect();
        assertThat(texts()).contains("Moved 64 keys. 36 keys are left");

        driver.click("#interrupted-continue");
        assertThat(IntStream.range(0, KEYS)).allMatch(i -> get("/done/" + i).equals("job " + i));
        assertThat(driver.showsToast("/done: Moved")).isTrue();
        driver.choose(ChangesTool.UNDO);

        assertThat(IntStream.range(0, KEYS)).allMatch(i -> get("/jobs/" + i).equals("job " + i));
        assertThat(cluster.entries()).hasSize(KEYS);
        restart(() -> assertThat(home.resolve("journal")).isEmptyDirectory());
    }

    @Test
    void dismissedMoveCanStillBeContinuedFromTheChanges() {
        moveAndCut();
        reconnect();
        driver.click("#interrupted-dismiss");
        assertThat(texts()).doesNotContain("Interrupted");

        driver.open("changes");
        assertThat(texts()).contains("/done/0");
        driver.click("#changes-continue");

        assertThat(get("/done/99")).isEqualTo("job 99");
    }

    @Test
    void unprovenTaskIsLeftForItsOwnCluster() {
        select(AppCommand.DELETE);
        confirmAndCut();
        put("/other", "");
        cluster.compact(cluster.revision());
        reconnect();

        driver.click("#interrupted-other");

        assertThat(texts()).doesNotContain("Interrupted");
        assertThat(home.resolve("journal")).isDirectoryContaining("glob:**.unfinished");
    }

    private void moveAndCut() {
        select(AppCommand.RENAME);
        driver.enter("#transfer-place", "/done");
        driver.click("#dialog-action");
        // The first attempt is one transaction, which the member rejects as too large.
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> {});
        confirmAndCut();
    }

    private void select(AppCommand command) {
        connect();
        driver.reveal("/jobs");
        driver.choose(command);
    }

    private void confirmAndCut() {
        cluster.traffic().dropNextResponse(SentRequest::isWrite, cluster.member("m1")::kill);
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(90));
    }

    private void reconnect() {
        cluster.member("m1").start();
        driver.advance(Duration.ofSeconds(30));
    }

    private String texts() {
        return String.join("\n", driver.texts());
    }
}
