package io.e3fx.app.bench;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.stage.Stage;
import javafx.util.Subscription;
import org.testfx.api.FxRobot;

/** A new window with new settings. */
final class TimedApp implements AutoCloseable {
    private static final Duration LONG = Duration.ofMinutes(10);

    private final Wiring wiring;
    final ProcessDriver driver;

    TimedApp(FxRobot robot, Path folder) throws IOException {
        Path home = Files.createTempDirectory(folder, "app");
        wiring = FxExtension.onFx(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            return new Wiring(stage, Optional.of(home), Settings.defaults());
        });
        robot.interact(wiring.window()::show);
        driver = new ProcessDriver(robot, wiring);
    }

    void open(FarEtcd etcd) {
        open(etcd.link().url());
    }

    void open(String url) {
        var access = ConnectionSettings.of(Endpoint.parseList(url)).with(ApiVersion.V3);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.requireLive(ApiVersion.V3);
    }

    Subscription collectWhenIdle() {
        return driver.collectWhenIdle();
    }

    Duration time(String what, Runnable action, Callable<Boolean> condition) {
        long startNanos = System.nanoTime();
        driver.robot().interact(action);
        driver.await(what, LONG, condition);
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    @Override
    public void close() {
        try {
            driver.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
