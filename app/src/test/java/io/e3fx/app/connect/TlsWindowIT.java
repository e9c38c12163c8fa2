package io.e3fx.app.connect;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.OPENSSL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Certificates;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.V3Curl;
import io.e3fx.app.Wiring;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** Tests connecting with client certificates, which the test kit does not simulate. */
@ExtendWith(FxExtension.class)
@Tag("long")
@Needs(OPENSSL)
class TlsWindowIT {

    @TempDir
    Path folder;

    @AutoClose
    private OneMember member;

    private Wiring wiring;
    private ProcessDriver driver;

    @BeforeEach
    void startApp(FxRobot robot) {
        Optional<Path> home = Optional.of(folder);
        Settings settings = Wiring.settingsFile(home).load().settings();
        robot.interact(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            wiring = new Wiring(stage, home, settings);
            wiring.window().show();
        });
        driver = new ProcessDriver(robot, wiring);
    }

    @AfterEach
    void quitApp() throws InterruptedException {
        driver.close();
    }

    @Test
    @Needs({ETCD, CURL})
    void opensAKubernetesEtcdWithClientCertificates() throws Exception {
        Certificates certificates = Certificates.in(folder.resolve("pki"));
        member = OneMember.ofEtcdWithoutV2(folder.resolve("m"), certificates);
        member.awaitReady();
        List<String> curlOptions = new ArrayList<>();
        for (String option : List.of("cacert=ca.crt", "cert=client.crt", "key=client.key")) {
            String[] parts = option.split("=");
            curlOptions.addAll(
                    List.of("--" + parts[0], certificates.file(parts[1]).toString()));
        }
        V3Curl curl = new V3Curl(member.url(), curlOptions);
        curl.put("/registry/pods/default/web", "a pod");
        curl.put("/registry/secrets/default/web", "k8s:enc:aescbc:v1:key1:data");
        showDialog();
        enter(certificates);
        driver.press(KeyCode.ENTER);
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.await("the mark", () -> driver.count("#kubernetes-guard") == 1);
        driver.reveal("/registry/pods/default/web");
        driver.await("the value", () -> driver.value().equals("a pod"));
        driver.tabTo("#kubernetes-guard");
        driver.press(KeyCode.SPACE);
        driver.tabTo("#lift-guard");
        driver.press(KeyCode.SPACE);
        driver.click("#dialog-action");
        driver.await("the guard is lifted", () -> driver.isUsable("#edit"));
        edit("another pod");
        driver.awaitCluster(
                "saved", () -> curl.get("/registry/pods/default/web").equals("another pod"));

        driver.open("overview");
        driver.tabTo("#members-table");
        driver.press(KeyCode.ENTER);
        driver.await(
                "the expiry",
                () -> driver.robot()
                        .lookup("#members-certificate")
                        .queryLabeled()
                        .getText()
                        .matches("\\d{4}-.*"));
    }

    @Test
    void reopensASavedConnectionAfterARestart() throws Exception {
        Certificates certificates = Certificates.in(folder.resolve("pki"));
        member = OneMember.ofOurs(folder.resolve("m"), certificates);
        member.awaitReady();
        showDialog();
        enter(certificates);
        driver.click("#connect-general");
        driver.enter("#connection-name", "orders");
        driver.press(KeyCode.ENTER);
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        restart();
        driver.await("the connection is reopened", ProcessDriver.START, () -> driver.shows("Live"));
        for (int tabs = 0; tabs < 5 && driver.hasWorkspace(); tabs++) {
            driver.press(KeyCode.SHORTCUT, KeyCode.W);
        }
        assertThat(driver.hasWorkspace()).isFalse();
        restart();
        assertThat(driver.hasWorkspace()).isFalse();
        driver.click("#connection-orders");
        driver.await("connected from the saved connections", ProcessDriver.START, () -> driver.shows("Live"));
    }

    @Test
    @Needs(ETCD)
    void openTabContinuesWithARenewedCertificate() throws Exception {
        Certificates issued = Certificates.in(folder.resolve("pki"));
        Certificates own = new Certificates(Files.createDirectory(folder.resolve("own")));
        copy(issued, own, "ca.crt", "client.crt", "client.key");
        member = OneMember.ofEtcdWithoutV2(folder.resolve("m"), issued).awaitReady();
        showDialog();
        enter(own);
        driver.press(KeyCode.ENTER);
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.open("overview");
        driver.await("the member", () -> driver.shows("1 of 1 up"));

        copy(Certificates.in(issued.folder()), own, "ca.crt");
        member.restart();
        member.awaitReady();
        driver.await("the cause", () -> driver.showsPartly("or rejected the one provided"));
        driver.await("no blame", () -> !driver.showsPartly("Down") && !driver.showsPartly("no response"));

        copy(issued, own, "client.crt", "client.key");
        driver.await("live again", ProcessDriver.START, () -> driver.shows("Live") && driver.shows("1 of 1 up"));
    }

    private static void copy(Certificates from, Certificates to, String... names) throws IOException {
        for (String name : names) {
            Files.copy(from.file(name), to.file(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void restart() throws InterruptedException {
        quitApp();
        startApp(driver.robot());
    }

    private void enter(Certificates certificates) {
        driver.click("#connect-tls");
        driver.enter("#connect-ca", certificates.file("ca.crt").toString());
        driver.enter("#connect-certificate", certificates.file("client.crt").toString());
        driver.enter("#connect-key", certificates.file("client.key").toString());
    }

    private void showDialog() {
        driver.click("#address");
        driver.type(member.url());
        driver.click("#connect-options");
        driver.await("the dialog", () -> driver.hasFocus("#connect-user"));
    }

    private void edit(String text) {
        driver.await("the key is editable", () -> driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EDIT));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(text);
        driver.click("#save");
    }
}
