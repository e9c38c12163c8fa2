package io.e3fx.app.cluster.health;

import io.e3fx.app.KitWindow;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

class DiagnosisWindowTest extends KitWindow {

    @Test
    void showsSlowDiskInFindingsAndChartUntilSlowSamplesExpire() {
        connect();
        driver.open("overview");
        cluster.member("m1").reportFsyncs(10, Duration.ofMillis(100));
        driver.advance(Duration.ofSeconds(15));
        driver.expect("the finding", () -> driver.shows("Slow disk on m1: WAL fsync p99 is 127 ms"));

        driver.open("timeline");
        driver.click("#timeline-charts-METRICS");
        driver.tabTo("#timeline-chart");
        driver.press(KeyCode.LEFT);
        driver.expect(
                "the readout",
                () -> driver.robot()
                        .lookup("#timeline-chart")
                        .query()
                        .getAccessibleText()
                        .contains("WAL fsync p99: 127 ms (highest: m1)"));

        driver.open("overview");
        driver.advance(Duration.ofSeconds(70));
        driver.expect("recovery", () -> driver.shows("Healthy"));
    }

    @Test
    void hashMismatchIsCriticalFindingEvenInReadOnlyTab() {
        cluster = kit.cluster(3);
        TestCluster twin = cluster.twin();
        put("/a", "1");
        twin.put("/a", "2");
        twin.member("m3").listenAt(cluster.member("m3").endpoint());
        cluster.member("m3").listenAt(kit.freeEndpoint());
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.open("overview");

        driver.maintain("CHECK");
        driver.press(KeyCode.ENTER);
        driver.advance(Duration.ofSeconds(1));
        driver.open("keys");

        driver.expect("the banner", () -> driver.shows("Members differ at revision 2: m1, m2 \u2260 m3"));
    }
}
