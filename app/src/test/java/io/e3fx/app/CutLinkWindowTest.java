package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CutLinkWindowTest extends KitWindow {

    @Test
    void deleteWithoutResponseIsReportedAsUnknown() {
        put("/jobs/1", "a");
        put("/jobs/2", "b");
        connect();
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        cluster.traffic().dropNextResponse(SentRequest::isWrite, cluster.member("m1")::kill);
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(90));
        driver.open("changes");
        driver.click("#changes-tasks");

        assertThat(cluster.entries()).isEmpty();
        assertThat(String.join("\n", driver.texts()))
                .contains("2 items may have been changed")
                .doesNotContain("Nothing was changed", "skipped or failed");
    }
}
