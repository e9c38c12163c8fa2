package io.e3fx.app;

import io.e3fx.app.connect.MemoryKeychain;
import io.e3fx.app.diagnostics.AppLog;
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
public abstract class KitWindow {

    @AutoClose
    public final TestKit kit = new TestKit();

    /** A single-member cluster. A test may replace it before connecting. */
    public TestCluster cluster = kit.cluster();

    /** Outlives a restart of the app. */
    public final MemoryKeychain keychain = new MemoryKeychain();

    @TempDir
    public Path home;

    public Wiring wiring;
    public KitDriver driver;

    @BeforeEach
    public final void startApp(FxRobot robot) {
        Settings settings = Wiring.settingsFile(Optional.of(home)).load().settings();
        robot.interact(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            wiring = newApp(stage, home, settings);
            beforeShowing(stage);
            wiring.window().show();
        });
        driver = new KitDriver(robot, wiring, kit.clock());
        driver.settle();
    }

    /** Builds an app on the test kit. Call it on the FX thread. */
    public final Wiring newApp(Stage stage, Path folder, Settings settings) {
        return new Wiring(
                stage,
                Optional.of(folder),
                settings,
                kit.environment(),
                FxExtension.mailbox(kit.clock()),
                keychain.passwords(),
                this::localCluster);
    }

    public final AppLog appLog() {
        return wiring.log();
    }

    /** Called on the FX thread at each start of the app. */
    public void beforeShowing(Stage stage) {}

    /**
     * Creates the control of a local cluster. A test that starts the cluster must override this method, because the
     * test kit cannot reach real processes.
     */
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new LocalClusterControl(folder, texts);
    }

    @AfterEach
    public final void quitApp() throws InterruptedException {
        driver.close();
    }

    /** Quits the app, runs the action, and starts the app again with the stored settings. */
    public final void restart(Executable whileClosed) throws Throwable {
        quitApp();
        whileClosed.execute();
        startApp(driver.robot());
    }

    public final ConnectionSettings access(ApiVersion api) {
        return ConnectionSettings.of(Endpoint.parseList(cluster.url()))
                .with(api)
                .withEnvironment(kit.environment());
    }

    public final void connect() {
        openPage(ApiVersion.V3);
    }

    public final void openPage(ApiVersion api) {
        open(access(api));
    }

    public final void open(ConnectionSettings access) {
        driver.robot().interact(() -> wiring.window().openRemote(access.withEnvironment(kit.environment())));
        driver.expect("live", () -> driver.shows("Live"));
    }

    public final void put(String key, String value) {
        cluster.put(key, value);
    }

    /** Returns the value of a v3 key, or an empty string if the key does not exist. */
    public final String get(String key) {
        return cluster.value(key).orElse("");
    }

    /** Calls a KV method of the JSON gateway. */
    public final String callKv(String method, String json) {
        return cluster.http("POST", "/v3/kv/" + method, json);
    }
}
