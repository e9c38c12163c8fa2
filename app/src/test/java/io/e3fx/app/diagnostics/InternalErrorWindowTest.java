package io.e3fx.app.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Unexpected errors inside the app's own threads. */
class InternalErrorWindowTest extends KitWindow {

    private static final String SECRET = "hunter2";
    private static final Throwable ERROR = new IllegalStateException(SECRET);

    @BeforeEach
    void logErrors() {
        kit.clock().onUncaughtException(appLog());
    }

    /** Throws an error on the thread that sends the next matching request. */
    private void failNext(Predicate<SentRequest> filter) {
        cluster.traffic().beforeNext(filter, this::fail);
    }

    private void fail() {

        throw new ExceptionInInitializerError("cannot parse " + SECRET);
    }

    @Test
    void saveEndsAsUnknownAndKeepsTheDraft() {
        put("/a", "old");
        connect();
        driver.reveal("/a");
        driver.click("#edit");
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of("new")));
        failNext(SentRequest::isWrite);

        driver.choose(AppCommand.SAVE);

        driver.expect("an unknown outcome", () -> driver.showsPartly("the write may still be applied"));
        driver.expect("the draft", () -> driver.texts().containsAll(List.of("new", "Draft of revision 2")));
    }

    @Test
    void deleteDialogReportsAnUnknownOutcome() {
        put("/a", "1");
        connect();
        driver.reveal("/a");
        driver.choose(AppCommand.DELETE);
        failNext(SentRequest::isWrite);

        driver.click("#dialog-action");

        driver.expect("an unknown outcome", () -> driver.showsPartly("may have been applied"));
    }

    @Test
    void taskEndsAsUnknown() {
        put("/app/a", "1");
        put("/app/b", "2");
        connect();
        driver.reveal("/app");
        driver.choose(AppCommand.DELETE);
        failNext(SentRequest::isWrite);

        driver.click("#dialog-action");

        driver.expect("an unknown outcome", () -> driver.showsToast("unknown which keys were changed"));
    }

    @Test
    void errorOnTheFxThreadShowsOneBannerThatStaysDismissed() {
        Runnable failTwice = () -> {
            for (int i = 0; i < 2; i++) {
                appLog().uncaughtException(Thread.currentThread(), ERROR);
            }
        };
        driver.robot().interact(failTwice);
        driver.expect("the banner", () -> driver.shows("An internal error occurred in e3fx (IllegalStateException)"));

        driver.click("Dismiss");
        driver.robot().interact(failTwice);

        driver.expect("no banner", () -> !driver.isUsable("#internal-error"));
    }

    @Test
    void diagnosticsHaveTheStackTraceButNoSecretOrAddress() {
        put("/a", SECRET);
        connect();
        failNext(_ -> true);
        driver.reveal("/a");
        driver.advance(Duration.ofSeconds(5));

        driver.choose(Diagnostics.COPY);

        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("java=", "state=LIVE", "ExceptionInInitializerError", "InternalErrorWindowTest.fail")
                .doesNotContain(SECRET, cluster.url(), home.toString());
    }

    @Test
    void pollersAndTheWatchRecover() {
        cluster.traffic().beforeEach(_ -> true, _ -> fail());
        driver.robot().interact(() -> wiring.window().openRemote(access(ApiVersion.V3)));
        driver.advance(Duration.ofSeconds(10));
        cluster.traffic().clearFaults();
        driver.advance(Duration.ofSeconds(40));

        put("/late", "1");

        driver.expect("a live tree", () -> driver.shows("Live") && driver.isInTree("/late"));
        driver.expect("the members", () -> driver.shows("1 of 1 up"));
    }
}
