package io.e3fx.app;

import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.shell.Settings;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** A window and one member for each scenario of the v3 API. */
@ExtendWith(FxExtension.class)
abstract class V3Window {

    @TempDir
    static Path home;

    Path folder;
    Wiring wiring;
    ProcessDriver driver;
    OneMember member;

    /** A cluster of one member. */
    abstract OneMember member(Path folder) throws IOException;

    /** To be called by a start method of the class itself: TestFX looks for it there alone. */
    final void open(Stage stage) throws IOException {
        folder = Files.createTempDirectory(home, "app");
        wiring = new Wiring(stage, Optional.of(folder), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void drive(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        member = member(folder.resolve("member")).awaitServing();
    }

    @AfterEach
    void end() throws InterruptedException {
        driver.close();
        member.close();
    }

    /** Quits the app and starts it again with the settings that are stored then. */
    final void restart(Executable meanwhile) throws Throwable {
        driver.close();
        meanwhile.execute();
        Settings settings = Wiring.settingsFile(Optional.of(folder)).load().settings();
        driver.robot().interact(() -> {
            wiring = new Wiring(new Stage(), Optional.of(folder), settings);
            wiring.window().show();
        });
        driver = new ProcessDriver(driver.robot(), wiring);
    }

    final void openPage(ApiVersion api) {
        ClusterAccess access = ClusterAccess.of(Endpoint.parseList(member.url()));
        open(access.with(api));
    }

    final void connect() {
        openPage(ApiVersion.V3);
    }

    final void open(ClusterAccess access) {
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
    }

    final void put(String key, String value) {
        curl().put(key, value);
    }

    final String get(String key) {
        return curl().get(key);
    }

    final String ask(String method, String question) {
        return curl().ask("kv/" + method, question);
    }

    final V3Curl curl() {
        return new V3Curl(member.url(), List.of());
    }
}
