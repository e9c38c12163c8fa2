package io.e3fx.app;

import io.e3fx.app.connect.MemoryKeychain;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.local.LocalClusterControl;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.util.Optional;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** The whole app on the test kit, with a new window and a new cluster for each test. */
@ExtendWith(FxExtension.class)
@Tag("extended")
abstract class KitWindow {

    @AutoClose
    final TestKit kit = new TestKit();

    /** A single-member cluster. A test may replace it before connecting. */
    TestCluster cluster = kit.cluster();

    /** Outlives a restart of the app. */
    final MemoryKeychain keychain = new MemoryKeychain();

    @TempDir
    Path home;

    Wiring wiring;
    KitDriver driver;

    @BeforeEach
    final void startApp(FxRobot robot) {
        Settings settings = Wiring.settingsFile(Optional.of(home)).load().settings();
        robot.interact(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            wiring = new Wiring(
                    stage,
                    Optional.of(home),
                    settings,
                    kit.environment(),
                    FxExtension.mailbox(kit.clock()),
                    keychain.passwords(),
                    this::localCluster);
            beforeShowing(stage);
            wiring.window().show();
        });
        driver = new KitDriver(robot, wiring, kit.clock());
        driver.settle();
    }

    /** Called on the FX thread at each start of the app. */
    void beforeShowing(Stage stage) {}

    /**
     * Creates the control of a local cluster. A test that starts the cluster must override this method, because the
     * test kit cannot reach real processes.
     */
    ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new LocalClusterControl(folder, texts);
    }

    @AfterEach
    final void quitApp() throws InterruptedException {
        driver.close();
    }

    /** Quits the app, runs the action, and starts the app again with the stored settings. */
    final void restart(Executable whileClosed) throws Throwable {
        quitApp();
        whileClosed.execute();
        startApp(driver.robot());
    }

    final ConnectionSettings access(ApiVersion api) {
        return ConnectionSettings.of(Endpoint.parseList(cluster.url()))
                .with(api)
                .withEnvironment(kit.environment());
    }

    final void connect() {
        openPage(ApiVersion.V3);
    }

    final void openPage(ApiVersion api) {
        open(access(api));
    }

    final void open(ConnectionSettings access) {
        driver.robot().interact(() -> wiring.window().openRemote(access.withEnvironment(kit.environment())));
        driver.expect("live", () -> driver.shows("Live"));
    }

    final void put(String key, String value) {
        cluster.put(key, value);
    }

    /** Returns the value of a v3 key, or an empty string if the key does not exist. */
    final String get(String key) {
        return cluster.value(key).orElse("");
    }

    /** Calls a KV method of the JSON gateway. */
    final String callKv(String method, String json) {
        return cluster.http("POST", "/v3/kv/" + method, json);
    }
}
