package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The status line, the bottom pane, the key tabs and the toasts. */
class AroundTheEditorTest extends KitWindow {

    @BeforeEach
    void connectWithAKey() {
        resize(1280);
        put("/app/key", "old");
        connect();
    }

    @Test
    void statusLineOpensAPaneFromEveryPage() {
        assertThat(driver.count(".status-line #tool-changes")).isEqualTo(1);
        driver.click("#tool-events");
        driver.click("#page-leases");
        ToggleButton events = driver.robot().lookup("#tool-events").query();
        assertThat(events.isSelected()).as("the pane is not shown").isFalse();

        driver.click("#tool-events");

        driver.expect("the pane", () -> driver.isUsable("#events-table") && events.isSelected());
        driver.click("#tool-events");
        driver.expect("no pane", () -> driver.count(".tool-content") == 0 && !events.isSelected());
    }

    @Test
    void taskBannerAndButtonsFitHalfTheScreen() {
        for (int i = 0; i < 600; i++) {
            put("/jobs/" + i, "queued");
        }
        resize(680);
        driver.reveal("/app/key");
        run(EventsTool.WATCH);
        driver.click("#edit");
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of("draft")));
        driver.reveal("/jobs");
        run(AppCommand.DELETE);
        driver.advance(Duration.ofSeconds(1));
        cluster.traffic().setRoundTrip(Duration.ofSeconds(1));
        driver.click("#dialog-action");
        driver.advance(Duration.ofMillis(500));

        driver.expect("Stop", () -> driver.isUsable("#tasks-stop"));
        assertStatusLineFits();

        put("/app/key", "new");
        driver.advance(Duration.ofMillis(1500));

        driver.expect("the notice too", () -> driver.isUsable("#tasks-stop") && driver.isUsable("#notice"));
        assertStatusLineFits();
        cluster.traffic().setRoundTrip(Duration.ZERO);
        driver.advance(Duration.ofSeconds(5));
    }

    private void assertStatusLineFits() {
        assertThat(driver.isUsable("#tool-drafts")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        double end = 0;
        List<Bounds> buttons = Stream.of(".status-line .button", ".status-line .toggle-button")
                .flatMap(query -> all(query).stream())
                .sorted(Comparator.comparingDouble(Bounds::getMinX))
                .toList();
        for (Bounds button : buttons) {
            assertThat(button.getMinX()).isGreaterThanOrEqualTo(end);
            end = button.getMaxX();
        }
        assertThat(end).isLessThanOrEqualTo(680);
    }

    @Test
    void bottomPaneKeepsItsHeightWhenItIsOpenedAgain() {
        driver.click("#tool-events");
        double height = bounds(".tool-content").getHeight();

        for (int i = 0; i < 8; i++) {
            driver.click("#tool-events");
            driver.advance(Duration.ofSeconds(1));
        }

        assertThat(bounds(".tool-content").getHeight()).isEqualTo(height);
    }

    @Test
    void keyTabsHaveTheArrowExactlyWhileOneIsHidden() {
        driver.robot().interact(() -> {
            for (int i = 0; i < 6; i++) {
                driver.workspace().cluster().tabs().open(TreePath.of("/app/key" + i));
            }
        });
        for (int width = 1280; width >= 680; width -= 40) {
            resize(width);
            double left = bounds(".key-tab-strip").getMinX();
            boolean hidesOne = all(".key-tab").stream().anyMatch(tab -> tab.getMaxX() <= left);
            assertThat(driver.isUsable("#all-tabs")).as("at %d px", width).isEqualTo(hidesOne);
        }
    }

    @Test
    void toastLeavesTheBottomPaneOfADirectoryUncovered() {
        driver.reveal("/app");
        driver.click("#tool-changes");

        run(AppCommand.COPY_PATH);

        assertNoToastOn(".tool-content");
    }

    @Test
    void toastsCoverNeitherTheChoicesOfAConflictNorTheSelectedChange() {
        driver.reveal("/app/key");
        driver.click("#edit");
        save("first");
        driver.click("#tool-changes");
        driver.click("#edit");
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of("mine")));
        put("/app/key", "theirs");
        driver.advance(Duration.ofSeconds(1));
        run(AppCommand.SAVE);
        driver.expect("the choices", () -> driver.isUsable("#editor-banner .button"));

        for (int i = 0; i < 3; i++) {
            run(AppCommand.COPY_PATH);
            assertNoToastOn("#editor-banner .button");
            assertNoToastOn(".entry-pane");
        }
    }

    private void save(String value) {
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of(value)));
        run(AppCommand.SAVE);
        driver.expect("the value", () -> get("/app/key").equals(value));
    }

    private void assertNoToastOn(String query) {
        List<Bounds> covered = all(query);
        assertThat(covered).isNotEmpty();
        assertThat(all(".toasts > .notification"))
                .as(query)
                .isNotEmpty()
                .noneMatch(toast -> covered.stream().anyMatch(toast::intersects));
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
        driver.settle();
    }

    private void resize(int width) {
        driver.robot().interact(() -> {
            Window window = wiring.window().window();
            window.setWidth(width);
            window.setHeight(740);
        });
        driver.settle();
    }

    private Bounds bounds(String query) {
        return all(query).getFirst();
    }

    private List<Bounds> all(String query) {
        return FxExtension.onFx(() -> driver.robot().lookup(query).<Node>queryAll().stream()
                .filter(Driver::isShown)
                .map(node -> node.localToScene(node.getLayoutBounds()))
                .toList());
    }
}
