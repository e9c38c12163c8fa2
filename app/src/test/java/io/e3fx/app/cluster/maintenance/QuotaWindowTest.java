package io.e3fx.app.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.testkit.MemberFlags;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuotaWindowTest extends KitWindow {
    @Test
    void deleteAndUndoWarnBeforeTheFirstWrite() {
        cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2().withQuotaBytes(1_000_000));
        IntStream.range(0, 100).forEach(i -> put("/jobs/" + i + "k".repeat(1000), ""));
        put("/other", "x".repeat(800_000));
        connect();
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        assertThat(cluster.entries()).hasSize(101);

        driver.click("Delete anyway");
        assertThat(cluster.entries()).hasSize(1);

        driver.choose(ChangesTool.UNDO);
        assertThat(driver.texts()).contains("Write anyway");
        assertThat(cluster.entries()).hasSize(1);
    }
}
