package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import java.time.Duration;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Test;

class NarrowWindowTest extends KitWindow {

    @Test
    void foldsDetailsAndRestoresTheWideLayout() {
        resize(1280);
        openKey();
        driver.openDetails();
        Settings.Dividers wide = dividers();

        resize(680);
        driver.expect("no details", () -> driver.count(".details-properties") == 0);
        assertThat(dividers()).isEqualTo(wide);

        resize(1280);
        driver.expect("the details", () -> driver.count(".details-properties") == 1);
        assertThat(dividers().tree()).isCloseTo(wide.tree(), within(0.01));
        assertThat(dividers().details()).isCloseTo(wide.details(), within(0.01));
    }

    @Test
    void opensDetailsInsideANarrowWindow() {
        resize(680);
        openKey();
        driver.expect("no details", () -> driver.count(".details-properties") == 0);

        driver.click("#details-toggle");
        Node details = driver.robot().lookup(".details-properties").query();
        Bounds bounds = FxExtension.onFx(() -> details.localToScene(details.getLayoutBounds()));
        assertThat(bounds.getMaxX()).isLessThanOrEqualTo(680);
        assertThat(bounds.getWidth()).isGreaterThan(300);
    }

    @Test
    void eventsShowTheChangeAndLeasesTheirKeys() {
        resize(680);
        openKey();
        driver.open("events");
        cluster.put("/app/held", "new", cluster.grantLease(Duration.ofHours(1)));
        expectWholeCell("#events-table", "new");

        driver.open("leases");
        expectWholeCell("#leases-table", "/app/held");
    }

    private void expectWholeCell(String table, String text) {
        driver.advance(Duration.ofSeconds(1));
        driver.expect(
                text + " inside the window",
                () -> driver.robot().lookup(table + " .table-cell").queryAllAs(Labeled.class).stream()
                        .filter(cell -> text.equals(cell.getText()) && Driver.isShown(cell))
                        .anyMatch(cell ->
                                cell.localToScene(cell.getLayoutBounds()).getMaxX() <= 680));
    }

    private void openKey() {
        put("/app/key", "value");
        connect();
        driver.reveal("/app/key");
    }

    private Settings.Dividers dividers() {
        return FxExtension.onFx(driver.workspace()::dividers);
    }

    private void resize(int width) {
        driver.robot().interact(() -> wiring.window().window().setWidth(width));
        driver.settle();
    }
}
