package io.e3fx.app.ssh;

import static io.e3fx.testkit.ExternalProgram.SSH;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.Needs;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

@ExtendWith(FxExtension.class)
@Tag("extended")
@Needs(SSH)
class SshCancelIT {

    @Test
    void cancelStopsTheSshThatWaitsForASilentHost(FxRobot robot, @TempDir Path folder) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            silent.setSoTimeout(Math.toIntExact(Driver.DEADLINE.toMillis()));
            Files.writeString(folder.resolve("settings.json"), """
                {"version": 2, "connections": [{"name": "orders", "addresses": "127.0.0.1:1", "ssh": "127.0.0.1:%s"}]}
                """.formatted(silent.getLocalPort()));
            ProcessDriver driver = startApp(robot, Optional.of(folder));
            try {
                driver.click("#connection-orders");
                try (Socket ssh = silent.accept()) {
                    ssh.setSoTimeout(silent.getSoTimeout());
                    assertThat(ssh.getInputStream().readNBytes(4)).asString().isEqualTo("SSH-");

                    driver.click(".cancel-opening");

                    // The stream ends only when ssh exits.
                    assertThat(ssh.getInputStream().readAllBytes()).asString().startsWith("2.0");
                }
            } finally {
                driver.close();
            }
        }
    }

    private static ProcessDriver startApp(FxRobot robot, Optional<Path> home) {
        Settings settings = Wiring.settingsFile(home).load().settings();
        return new ProcessDriver(robot, FxExtension.onFx(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            Wiring wiring = new Wiring(stage, home, settings);
            wiring.window().show();
            return wiring;
        }));
    }
}
