package io.e3fx.app.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitDriver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** Does not extend {@link KitWindow}, whose tag would exclude this safeguard from a plain {@code mvn verify}. */
@ExtendWith(FxExtension.class)
class ProductionMaintenanceTest {
    private final KitWindow app = new KitWindow() {};

    @BeforeEach
    void start(FxRobot robot, @TempDir Path home) {
        app.home = home;
        app.startApp(robot);
    }

    @AfterEach
    void quit() throws InterruptedException {
        try (TestKit _ = app.kit) {
            app.quitApp();
        }
    }

    @Test
    void defragmentsOneMemberOnlyAfterTypedConfirmation() {
        KitDriver driver = app.driver;
        app.cluster = app.kit.cluster(3);
        app.open(app.access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        driver.click("#menu-m1");
        driver.click("#defragment-m1");
        driver.click("#dialog-action");

        driver.expect("the confirmation", () -> driver.hasFocus("#production-word"));
        assertThat(driver.showsPartly("m1: ")).as("a result").isFalse();

        driver.type("production\n");
        driver.expect("the result", () -> driver.showsPartly("m1: "));
    }
}
