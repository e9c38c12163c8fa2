package io.e3fx.app.everyday;

import static io.e3fx.app.ProcessDriver.START;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.testkit.DefaultPorts;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** The main job from end to end: one click, a leader, the tree, the editor and HTTP. */
@Timeout(300)
@ExtendWith({FxExtension.class, DefaultPorts.class})
class MainJobIT {
    @TempDir
    static Path home;

    private Wiring wiring;
    private ProcessDriver driver;

    @Start
    void start(Stage stage) {
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void drive(FxRobot robot) {
        driver = new ProcessDriver(robot, wiring);
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
    }

    @Test
    void startsClusterAndEditsKeyThatEveryMemberServes() throws Exception {
        driver.click("#start-local");
        driver.await(
                "a leader and two followers",
                START,
                () -> driver.count(".member-chip.leader") == 1 && driver.count(".member-chip.follower") == 2);
        driver.requireLive(ApiVersion.V3);
        List<Endpoint> members =
                new ClusterHome(home).cluster(ClusterName.DEFAULT).endpoints();

        String key = base64("/greeting");
        String put = "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, base64("hello"));
        // On a busy machine, an election can interrupt a write.
        driver.awaitCluster(
                "the put",
                () -> driver.post(members.getFirst() + "/v3/kv/put", put).contains("\"revision\""));
        driver.await("the tree shows the key", () -> driver.isInTree("/greeting"));
        driver.reveal("/greeting");
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("good evening");
        driver.click("#save");

        String range = "{\"key\":\"%s\"}".formatted(key);
        for (Endpoint member : members) {
            driver.awaitCluster(
                    "the new value at " + member,
                    () -> driver.post(member + "/v3/kv/range", range).contains(base64("good evening")));
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
