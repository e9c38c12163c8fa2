package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.session.CheckStep;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.ProblemTexts;
import io.e3fx.app.session.WriteCaution;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.SshPrompt;
import io.e3fx.app.ssh.SshTunnels;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Environment;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.tls.TlsFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(FxExtension.class)
class ConnectDialogTest {

    private final ExecutorService executor = Scheduler.SYSTEM.executor("test");
    private final List<ClusterAccess> opened = new ArrayList<>();
    private final List<Connection> saved = new ArrayList<>();
    private ConnectDialog dialog;
    private SshPrompt.Handler prompts;

    @Start
    void start(Stage stage) {
        stage.setScene(new Scene(new StackPane(), 800, 600));
        stage.show();
        Texts texts = Texts.load();
        prompts = SshPromptDialog.handler(() -> stage, FxMailbox.onPulse(), texts);
        dialog = new ConnectDialog(
                stage,
                new Background(executor, FxMailbox.onPulse()),
                Environment.SYSTEM,
                new SshTunnels(List.of("/nonexistent/ssh"), _ -> Optional.empty()),
                texts,
                new ProblemTexts(texts::get),
                new ConnectDialog.Actions() {
                    @Override
                    public void open(ClusterAccess access, Connection connection) {
                        opened.add(access);
                    }

                    @Override
                    public void save(Connection connection) {
                        saved.add(connection);
                    }
                });
    }

    @AfterEach
    void end(FxRobot robot) {
        robot.interact(() -> List.copyOf(Window.getWindows()).reversed().forEach(Window::hide));
        executor.shutdownNow();
    }

    @Test
    void theStepThatFailsIsNamedInPlace(FxRobot robot) throws Exception {
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        robot.interact(() -> dialog.showAndCheck("127.0.0.1:" + port));
        await(() -> robot.lookup("#check-TCP").query().getStyleClass().contains("step-failed"));
        assertThat(robot.lookup("#check-TCP").query().getAccessibleText()).contains("failed", "127.0.0.1:" + port);
        assertThat(robot.lookup("#check-VERSION").query().getStyleClass()).contains("step-waiting");
        assertThat(robot.lookup("#check-anyway").query().isVisible()).isFalse();
        assertThat(opened).isEmpty();
        assertThat(robot.lookup(".check-step").queryAll())
                .as("all steps but SSH")
                .hasSize(CheckStep.values().length - 1);
    }

    @Test
    void aConnectionThroughSshHasAnSshStep(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.showAndCheck(Connection.of(SshConnectionTest.form("bastion"))));
        await(() -> robot.lookup("#check-SSH").query().getStyleClass().contains("step-failed"));
        assertThat(robot.lookup("#check-SSH").query().getAccessibleText()).contains("failed", "bastion");
    }

    @Test
    void aHostKeyIsTrustedByItsButtonAndNotByEnter(FxRobot robot) throws Exception {
        String text = """
The authenticity of host 'bastion (10.0.0.1)' can't be established.
ED25519 key fingerprint is SHA256:uNiVztksCsDhcc0u9e8BujQXVUpKZIDTMczCvj3tD2s.
This key is not known by any other names.
Are you sure you want to continue connecting (yes/no/[fingerprint])?""";
        Future<Optional<String>> reply =
                executor.submit(() -> prompts.ask(new SshPrompt(new SshHost("bastion"), text)));
        await(() -> robot.lookup("#ssh-host-key").tryQuery().isPresent());
        assertThat(robot.lookup("#ssh-host-key").queryAs(TextArea.class).getText())
                .contains("SHA256:uNiV");
        robot.push(KeyCode.ENTER);
        assertThat(reply).isNotDone();
        robot.clickOn("#dialog-action");
        assertThat(reply.get(30, TimeUnit.SECONDS)).contains(SshPrompt.YES);
    }

    @Test
    void theDialogGrowsWithItsFields(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.show(""));
        robot.clickOn("#connect-more");
        await(() -> isWhole(robot, "#connect-mapping") && isWhole(robot, "#dialog-action"));
        robot.clickOn("#connect-more");
        await(() -> isWhole(robot, "#dialog-action"));
    }

    @Test
    void itIsOpenedWithAllFieldsAndTheFocusInTheNextOne(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.showAll("http://127.0.0.1:1"));
        await(() -> isWhole(robot, "#connect-mapping") && isWhole(robot, "#dialog-action"));
        assertThat(robot.lookup("#connect-user").query().isFocused()).isTrue();
    }

    @Test
    void tabLeavesTheLinesOfAddresses(FxRobot robot) {
        robot.interact(() -> dialog.showAll(""));
        TextArea mapping = robot.lookup("#connect-mapping").queryAs(TextArea.class);
        robot.interact(mapping::requestFocus);
        robot.push(KeyCode.TAB);
        assertThat(mapping.isFocused()).isFalse();
        assertThat(mapping.getText()).isEmpty();
    }

    @Test
    void aWrongAddressIsSaidBesideTheField(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.showAndCheck("ftp://h"));
        await(() -> robot.lookup("#dialog-problem").query().isVisible());
    }

    @Test
    void aConnectionIsKeptWithAllThatWasTypedOnceItHasAName(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.showAll("https://a:2379"));
        robot.interact(() -> robot.lookup("#connection-save").queryButton().fire());
        assertThat(robot.lookup("#dialog-problem").query().isVisible()).isTrue();
        assertThat(saved).isEmpty();
        robot.interact(() -> {
            type(robot, "#connection-name", " orders ");
            type(robot, "#connection-group", "shop");
            type(robot, "#connect-user", "root");
            type(robot, "#connect-ca", "/pki/ca.crt");
            robot.lookup("#connect-PRODUCTION").queryAs(CheckBox.class).setSelected(true);
            robot.lookup("#connection-save").queryButton().fire();
        });
        assertThat(saved)
                .containsExactly(new Connection(
                        "orders",
                        "shop",
                        Connection.Kind.PRODUCTION,
                        Connection.Colour.NONE,
                        Optional.empty(),
                        Connection.Secrets.ASKED,
                        new ConnectForm(
                                "https://a:2379",
                                "root",
                                "",
                                new ConnectForm.Files("/pki/ca.crt", "", "", "", TlsFiles.Check.ON),
                                "",
                                "",
                                Set.of(WriteCaution.PRODUCTION),
                                '/')));
    }

    @Test
    void aKeptConnectionCanBeChosenToBeginWith(FxRobot robot) {
        robot.interact(() -> {
            Connection kept = Connection.of(ConnectForm.of("http://kept:1")).named("kept");
            dialog.offer(List.of(kept), dialog::fill);
            dialog.show("");
            MenuButton choice = robot.lookup("#connection-choose").queryAs(MenuButton.class);
            choice.getItems().getFirst().fire();
            assertThat(robot.lookup("#address").queryAs(TextField.class).getText())
                    .isEqualTo("http://kept:1");
        });
    }

    private static void type(FxRobot robot, String field, String text) {
        robot.lookup(field).queryAs(TextField.class).setText(text);
    }

    @Test
    void aCheckCanBeGivenUp(FxRobot robot) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            robot.interact(() -> dialog.showAndCheck("127.0.0.1:" + silent.getLocalPort()));
            await(() -> robot.lookup("#check-TCP").query().getStyleClass().contains("step-done"));
            robot.interact(() -> robot.lookup("#check-cancel").queryButton().fire());
            await(() -> !robot.lookup("#dialog-action").query().isDisabled());
            assertThat(robot.lookup("#check-cancel").query().isVisible()).isFalse();
        }
    }

    @Test
    void aClusterThatNeedsAUserCanBeOpenedAllTheSame(FxRobot robot) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = "{\"etcdserver\":\"2.3.8\",\"etcdcluster\":\"2.3.0\"}".getBytes();
            boolean isVersion = exchange.getRequestURI().getPath().equals("/version");
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(isVersion ? 200 : 401, isVersion ? body.length : -1);
            if (isVersion) {
                exchange.getResponseBody().write(body);
            }
            exchange.close();
        });
        server.start();
        Endpoint endpoint =
                Endpoint.parse("http://127.0.0.1:" + server.getAddress().getPort());
        try {
            robot.interact(() -> dialog.showAndCheck(endpoint.toString()));
            await(() -> robot.lookup("#check-AUTH").query().getStyleClass().contains("step-failed"));
            await(() -> robot.lookup("#check-anyway").query().isVisible());
            robot.interact(() -> robot.lookup("#check-anyway").queryButton().fire());
            await(() -> !opened.isEmpty());
            assertThat(opened.getFirst().endpoints()).containsExactly(endpoint);
        } finally {
            server.stop(0);
        }
    }

    /** Whether all of it is shown, and not beyond the edge of the window. */
    private static boolean isWhole(FxRobot robot, String query) {
        Node node = robot.lookup(query).query();
        Bounds bounds = FxExtension.onFx(() -> node.localToScene(node.getLayoutBounds()));
        return node.isVisible()
                && bounds.getHeight() > 0
                && bounds.getMaxY() <= node.getScene().getHeight()
                && bounds.getMaxX() <= node.getScene().getWidth();
    }

    private static void await(java.util.concurrent.Callable<Boolean> condition) throws Exception {
        WaitForAsyncUtils.waitFor(8, TimeUnit.SECONDS, () -> WaitForAsyncUtils.waitForAsyncFx(5_000, condition));
        WaitForAsyncUtils.waitForFxEvents();
    }
}
