package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.events.ObservedEvent;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import java.time.Duration;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** Commands and facts are where a new user looks for them. */
class FindingCommandsTest extends EditorWindow {

    @Override
    public void beforeShowing(Stage stage) {
        stage.setWidth(1366);
        stage.setHeight(768);
    }

    @Test
    void watchListsTheEventsOfADirectory() {
        put("/jobs/1", "a");
        put("/other", "b");
        connect();
        driver.reveal("/jobs");
        run(AppCommand.FOCUS_TREE);

        driver.press(KeyCode.CONTEXT_MENU);
        driver.click("Watch");

        driver.advance(Duration.ofSeconds(1));
        assertThat(events()).contains("/jobs/1").doesNotContain("/other");
    }

    @Test
    void numberMatchesItsRevisionAndThenNames() {
        put("/first", "a");
        put("/other", "b");
        put("/jobs/2", "c");
        connect();
        driver.open("events");

        driver.enter("#events-filter", "2");

        driver.advance(Duration.ofSeconds(2));
        assertThat(events()).containsSubsequence("/first", "/jobs/2").doesNotContain("/other");
    }

    @Test
    void deleteSaysWhyTheRootStays() {
        put("/a", "1");
        connect();
        driver.reveal("/");

        run(AppCommand.DELETE);

        driver.expect("the reason", () -> driver.showsToast("The root cannot be deleted"));
    }

    @Test
    void overviewHasTheIdsAndTheLeaderHandsOver() {
        cluster = kit.cluster(3);
        connect();
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        String leader = cluster.leader().orElseThrow().name();
        String id = FxExtension.onFx(() -> driver.workspace()
                .members()
                .clusterProperty()
                .get()
                .members()
                .getFirst()
                .id());
        assertThat(driver.shows(id)).isTrue();

        driver.click("#menu-" + leader);
        driver.click("Transfer leadership\u2026");
        driver.click("#dialog-action");

        driver.expect(
                "another leader", () -> !cluster.leader().orElseThrow().name().equals(leader));
    }

    private String events() {
        return FxExtension.onFx(() -> ((TableView<?>) node("#events-table"))
                .getItems().stream()
                        .map(row -> ((ObservedEvent) row).event().node().path())
                        .toList()
                        .toString());
    }
}
