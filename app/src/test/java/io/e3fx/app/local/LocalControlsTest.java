package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.local.experiments.ExperimentsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.json.JsonObject;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;

/** Tests the controls that a local cluster has in its tab and in its forms. */
class LocalControlsTest extends KitWindow {

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new KitClusterControl(folder, cluster, kit.clock());
    }

    @Test
    void startTakesThePlaceOfStop() {
        startCluster();
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        Point2D place = centre("#stop-all");
        driver.click("#stop-all");
        driver.advance(Duration.ofSeconds(5));

        assertThat(centre("#start-all").distance(place)).isLessThan(2);
        assertThat(driver.menuItem(AppCommand.TERMINAL).isDisable()).isTrue();
        driver.click("#start-all");
        driver.requireLive(ApiVersion.V3);
        driver.expect("Stop", () -> driver.isUsable("#stop-all") && !driver.isUsable("#start-all"));
    }

    @Test
    void homeOffersToReclaimSpace() {
        startCluster();
        while (driver.hasWorkspace()) {
            driver.choose(AppCommand.CLOSE_TAB);
        }

        driver.click("#menu-local");
        driver.click("Reclaim space\u2026");

        driver.advance(Duration.ofSeconds(1));
        driver.expect("the question", () -> driver.shows("Discard history and reclaim"));
    }

    @Test
    void productionMarkOutlivesTheTab() {
        startCluster();
        driver.choose(AppCommand.PRODUCTION);
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        driver.click("#stop-all");
        cancelProductionQuestion();
        driver.choose(AppCommand.CLOSE_TAB);

        driver.expect("the mark on Home", () -> driver.shows("Production"));
        driver.choose(AppCommand.RESET_LOCAL);
        cancelProductionQuestion();
        driver.choose(AppCommand.LOCAL_SETTINGS);
        cancelProductionQuestion();
        driver.choose(AppCommand.SHARE_LOCAL);
        cancelProductionQuestion();
        driver.click("#stop-local");
        cancelProductionQuestion();
        assertThat(cluster.members()).allMatch(TestMember::isRunning);
    }

    @Test
    void logListsSharingAndAnExperimentThatDidNotStart() throws IOException {
        // The kit's cluster has no folder, which an experiment needs.
        startCluster();
        driver.choose(ExperimentsTool.OPEN);
        driver.click("#experiment-action");
        driver.choose(AppCommand.SHARE_LOCAL);
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(10));
        List.copyOf(driver.dialogs()).forEach(driver::cancel);

        assertThat(logged())
                .anyMatch(line -> line.text("subject").equals("Kill the leader")
                        && line.text("outcome").equals("FAILED"))
                .anyMatch(line -> line.text("subject").startsWith("Share with other computers"));
    }

    @Test
    void logNamesCommandsAsTheMenusDoAndOmitsAStartThatDoesNothing() throws IOException {
        startCluster();
        driver.choose(AppCommand.START_LOCAL);
        driver.advance(Duration.ofSeconds(2));
        driver.choose(AppCommand.CLIENT_FAULT);
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(5));
        driver.choose(AppCommand.HEAL_ALL);
        driver.advance(Duration.ofSeconds(5));

        assertThat(logged())
                .filteredOn(line -> !line.text("outcome").equals("UNKNOWN"))
                .extracting(line -> line.text("subject"))
                .containsExactly("all running members: Client delay +200 ms", "all running members: Heal");
    }

    private List<JsonObject> logged() throws IOException {
        try (Stream<Path> logs = Files.list(home.resolve("changes"))) {
            List<JsonObject> lines = new ArrayList<>();
            for (String line : Files.readAllLines(logs.findFirst().orElseThrow())) {
                lines.add(JsonObject.parse(line));
            }
            return lines.subList(1, lines.size());
        }
    }

    private void cancelProductionQuestion() {
        driver.expect("the question", () -> driver.showsPartly("go to production (default (local)"));
        driver.cancel(driver.dialogs().getLast());
    }

    @Test
    void clusterMenuHandsOutTheAddressOfTheSelectedTab() {
        startCluster();
        put("/k", "v");
        handsOut(cluster);

        TestCluster other = kit.cluster();
        open(ConnectionSettings.of(other.endpoints()).with(ApiVersion.V3));
        handsOut(other);
    }

    @Test
    void handingOutTheAddressKeepsThePage() {
        startCluster();
        put("/k", "v");
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));

        handsOut(cluster);

        driver.expect("the Overview page", () -> driver.isUsable("#stop-all"));
    }

    private void handsOut(TestCluster shown) {
        String endpoint = shown.endpoints().getFirst().toString();
        driver.choose(AppCommand.COPY_ENDPOINTS);
        driver.expect(
                "the endpoints",
                () -> endpoint.equals(Clipboard.getSystemClipboard().getString()));
        driver.choose(AppCommand.TERMINAL);
        driver.expect(
                "the command",
                () -> driver.robot()
                        .lookup(".terminal-examples .command-text")
                        .queryLabeled()
                        .getText()
                        .contains(endpoint));
        if (shown.equals(cluster)) {
            assertThat(driver.shows("Use default in a terminal")).isTrue();
            driver.click("etcdctl");
            assertThat(driver.showsPartly("env default)")).isTrue();
            driver.click("curl for v2");
            assertThat(driver.showsPartly("env default --api 2")).isTrue();
        } else {
            assertThat(driver.count("#terminal-env")).isZero();
        }
        driver.click("Close");
    }

    @Test
    void snapshotIncludesV2KeysWhileTheyAreShown() {
        startCluster();
        put("/k", "v");
        cluster.putV2("/k", "v");
        driver.advance(Duration.ofSeconds(5));
        driver.switchTo(ApiVersion.V3);
        driver.open("overview");
        driver.click("#maintenance-SNAPSHOT");
        assertThat(isSelected("#maintenance-withV2")).isFalse();
        driver.enter("#maintenance-typed", home.resolve("v3.db").toString());
        driver.click("#dialog-action");
        driver.expect("the omission", () -> driver.showsPartly("checksum verified. The v2 keys are not included."));

        driver.switchTo(ApiVersion.V2);
        driver.click("#maintenance-SNAPSHOT");
        assertThat(isSelected("#maintenance-withV2")).isTrue();
        assertThat(driver.robot()
                        .lookup("#maintenance-typed")
                        .queryTextInputControl()
                        .getText())
                .matches(".*etcd-default-local-[-0-9]+\\.e3fx");
    }

    @Test
    void suggestsV2ForV2KeysWhileTheLocalClusterShowsV3() {
        startCluster();
        driver.advance(Duration.ofSeconds(5));
        TestCluster source = kit.cluster();
        source.putV2("/k", "v");
        open(ConnectionSettings.of(source.endpoints()).with(ApiVersion.V2));
        driver.reveal("/k");

        driver.copyToOtherCluster();
        driver.expect("the preview", () -> driver.shows("Copy 1 key") && driver.shows("default (local)"));
        driver.click("#dialog-action");

        driver.expect("the copy", () -> driver.isLive(ApiVersion.V2) && driver.isInTree("/k"));
        assertThat(cluster.entries()).isEmpty();
    }

    @Test
    void listenFlagPointsToTheChoiceWhichRequiresAuth() {
        driver.choose(AppCommand.NEW_LOCAL);
        driver.enter("#cluster-flags", "-listen-client-urls http://0.0.0.0:2379");
        driver.click("#dialog-action");
        driver.expect("the remedy", () -> driver.showsPartly("Remove --listen-client-urls, and select"));
        assertThat(isSelected("#cluster-share")).isFalse();

        driver.click("#cluster-share");
        assertThat(isSelected("#new-cluster-auth")).isTrue();
        assertThat(driver.isUsable("#new-cluster-auth")).isFalse();
        driver.click("#cluster-share");
        assertThat(isSelected("#new-cluster-auth")).isFalse();
    }

    private void startCluster() {
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
    }

    private boolean isSelected(String query) {
        return FxExtension.onFx(
                () -> driver.robot().lookup(query).queryAs(CheckBox.class).isSelected());
    }

    private Point2D centre(String query) {
        Node node = driver.usable(query).orElseThrow();
        return FxExtension.onFx(() -> node.localToScene(
                node.getLayoutBounds().getCenterX(), node.getLayoutBounds().getCenterY()));
    }
}
