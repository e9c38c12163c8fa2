package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.check.CheckStep;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.SshPrompt;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.PromptQueue;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(FxExtension.class)
@Tag("extended")
class ConnectDialogTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final ExecutorService executor = kit.clock().executor("test");
    private final List<ConnectionSettings> opened = new ArrayList<>();
    private final List<Connection> saved = new ArrayList<>();
    private ConnectDialog dialog;
    private SshPrompt.Handler prompts;
    private PromptQueue queue;

    @Start
    void start(Stage stage) {
        stage.setScene(new Scene(new StackPane(), 800, 600));
        stage.show();
        Texts texts = Texts.load();
        queue = new PromptQueue(stage, FxExtension.mailbox(kit.clock()));
        prompts = ConnectPrompts.sshHandler(queue, Optional::empty, FxExtension.mailbox(kit.clock()), texts);
        dialog = new ConnectDialog(
                stage,
                new Background(executor, FxExtension.mailbox(kit.clock())),
                kit.environment(),
                new Tunnels(List.of("/nonexistent/ssh"), _ -> Optional.empty()),
                texts,
                new FailureMessages(texts),
                new ConnectDialog.Actions() {
                    @Override
                    public Optional<String> expectedId(Connection connection) {
                        return Optional.empty();
                    }

                    @Override
                    public boolean isNameTaken(Connection connection) {
                        return false;
                    }

                    @Override
                    public void open(ConnectionSettings access, Connection connection) {
                        opened.add(access);
                    }

                    @Override
                    public void save(Connection connection) {
                        saved.add(connection);
                    }
                });
    }

    @AfterEach
    void tearDown(FxRobot robot) {
        robot.interact(queue::close);
        robot.interact(() -> List.copyOf(Window.getWindows()).reversed().forEach(Window::hide));
    }

    @Test
    void pastedSshCommandSetsTunnelAndRemoteFiles(FxRobot robot) {
        robot.interact(() -> {
            dialog.show(Connection.of(ConnectForm.of("", '/')).named("n"));
            type(robot, "#address", "ssh -i '/my key' node etcdctl --endpoints 127.0.0.1:1 --cacert /ca get a");
            robot.lookup("#connection-save").queryButton().fire();
            robot.lookup("#connection-save").queryButton().fire();
        });

        assertThat(saved.getFirst().form().ssh()).isEqualTo("node");
        assertThat(saved.getFirst().form().text(FormText.SSH_KEY)).isEqualTo("/my key");
        assertThat(saved.getFirst().form().location()).isEqualTo(ConnectForm.Location.SSH);
    }

    @Test
    void sshCommandAsHostFillsOnlyTheTunnel(FxRobot robot) {
        robot.interact(() -> {
            dialog.show(Connection.of(ConnectForm.of("a:1", '/')).named("n"));
            type(robot, "#connect-ssh", "ssh -i ~/.ssh/ops.pem -p 2222 me@node");
            robot.lookup("#connection-save").queryButton().fire();
            robot.lookup("#connection-save").queryButton().fire();
        });

        assertThat(saved.getFirst().form())
                .extracting(ConnectForm::addresses, ConnectForm::ssh, each -> each.text(FormText.SSH_KEY))
                .containsExactly("a:1", "me@node:2222", "~/.ssh/ops.pem");
    }

    @Test
    void pastedKubectlCommandOffersTunnelToThePod(FxRobot robot) {
        robot.interact(() -> {
            dialog.show(Connection.of(ConnectForm.of("", '/')).named("n"));
            type(robot, "#address", "kubectl --context prod exec etcd-0 -- etcdctl --endpoints 127.0.0.1:2379 get a");
            robot.lookup("#connection-save").queryButton().fire();
            robot.lookup("#connection-save").queryButton().fire();
        });

        assertThat(saved.getFirst().form().command())
                .isEqualTo("kubectl --context prod port-forward etcd-0 12379:2379");
        assertThat(saved.getFirst().form().addresses()).isEqualTo("127.0.0.1:12379");
    }

    @Test
    void pastedDockerCommandNeverFallsBackToTheDefaultAddress(FxRobot robot) {
        robot.interact(() -> {
            dialog.show(Connection.of(ConnectForm.of("", '/')).named("n"));
            type(robot, "#address", "docker exec etcd etcdctl --endpoints 127.0.0.1:2379 get a");
            robot.lookup("#connection-save").queryButton().fire();
            robot.lookup("#connection-save").queryButton().fire();
            assertThat(saved).isEmpty();
            robot.lookup("#dialog-action").queryButton().fire();
            assertThat(robot.lookup("#dialog-problem").queryLabeled().getText()).startsWith("Enter the client URL");
            assertThat(robot.lookup("#connect-pasted").queryLabeled().getText()).contains("etcd (docker)");
        });
    }

    @Test
    void showsFailedStepInline(FxRobot robot) throws Exception {
        int port = kit.freeEndpoint().port();
        robot.interact(() -> dialog.showAndCheck(Connection.of(ConnectForm.of("127.0.0.1:" + port, '/'))));
        expect(() -> robot.lookup("#check-TCP").query().getStyleClass().contains("step-failed"));
        assertThat(robot.lookup("#check-TCP").query().getAccessibleText()).contains("failed", "127.0.0.1:" + port);
        assertThat(robot.lookup("#check-VERSION").query().getStyleClass()).contains("step-waiting");
        assertThat(robot.lookup("#check-anyway").query().isVisible()).isFalse();
        assertThat(opened).isEmpty();
        assertThat(robot.lookup(".check-step").queryAll())
                .as("all steps but SSH")
                .hasSize(CheckStep.values().length - 1);
    }

    @Test
    void showsSshStepForTunnelledConnection(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.showAndCheck(Connection.of(SshConnectionTest.form("bastion"))));
        // Wait in real time, because ssh is a real process.
        WaitForAsyncUtils.waitFor(
                8,
                TimeUnit.SECONDS,
                () -> FxExtension.onFx(
                        () -> robot.lookup("#check-SSH").query().getStyleClass().contains("step-failed")));
        assertThat(robot.lookup("#check-SSH").query().getAccessibleText()).contains("failed", "bastion");
    }

    @Test
    void trustingHostKeyRequiresButtonRatherThanEnterKey(FxRobot robot) throws Exception {
        String text = """
The authenticity of host 'bastion (10.0.0.1)' can't be established.
ED25519 key fingerprint is SHA256:uNiVztksCsDhcc0u9e8BujQXVUpKZIDTMczCvj3tD2s.
This key is not known by any other names.
Are you sure you want to continue connecting (yes/no/[fingerprint])?""";
        Future<Optional<String>> reply =
                executor.submit(() -> prompts.ask(new SshPrompt(new SshHost("bastion"), text)));
        expect(() -> robot.lookup("#ssh-host-key").tryQuery().isPresent());
        assertThat(robot.lookup("#ssh-host-key").queryAs(TextArea.class).getText())
                .contains("SHA256:uNiV");
        robot.push(KeyCode.ENTER);
        assertThat(reply).isNotDone();
        robot.clickOn("#dialog-action");
        assertThat(reply.get(30, TimeUnit.SECONDS)).contains(SshPrompt.YES);
    }

    @Test
    void sshPromptWaitsForAnotherDialog(FxRobot robot) {
        robot.interact(() -> dialog.show(Connection.of(SshConnectionTest.form("bastion"))));
        var _ = executor.submit(() -> prompts.ask(new SshPrompt(new SshHost("bastion"), "Password:")));
        kit.clock().advance(Duration.ofSeconds(5));
        expect(() -> robot.lookup("#ssh-secret").tryQuery().isEmpty());

        robot.interact(dialog::close);

        expect(() -> robot.lookup("#ssh-secret").tryQuery().isPresent());
    }

    @Test
    void sshLoginEndsBeforeAnotherPromptOpens(FxRobot robot) throws Exception {
        SshHost host = new SshHost("bastion");
        Future<Optional<String>> reply = executor.submit(() -> prompts.ask(new SshPrompt(host, "Password:")));
        expect(() -> robot.lookup("#ssh-secret").tryQuery().isPresent());
        List<String> shown = new ArrayList<>();
        robot.interact(() -> {
            var _ = queue.add(this, _ -> false, _ -> shown.add("etcd"));
            robot.lookup("#dialog-action").queryButton().fire();
        });
        assertThat(reply.get(30, TimeUnit.SECONDS)).isPresent();
        kit.clock().advance(Duration.ofSeconds(5));
        FxExtension.flush();
        assertThat(shown).isEmpty();

        prompts.loginEnded(host);
        expect(() -> !shown.isEmpty());
    }

    @Test
    void onlyTheCheckedHostMayPromptOverTheDialog() {
        List<Boolean> mayPrompt = FxExtension.onFx(() -> {
            dialog.showAndCheck(Connection.of(SshConnectionTest.form("bastion")));
            return Stream.of("bastion", "other")
                    .map(host -> ConnectDialog.isChecking(dialog.window(), new SshHost(host)))
                    .toList();
        });

        assertThat(mayPrompt).containsExactly(true, false);
    }

    @Test
    void sshPromptReturnsSecretAndClearsItsField(FxRobot robot) throws Exception {
        Future<Optional<String>> reply =
                executor.submit(() -> prompts.ask(new SshPrompt(new SshHost("bastion"), "Password:")));
        expect(() -> robot.lookup("#ssh-secret").tryQuery().isPresent());
        TextField secret = robot.lookup("#ssh-secret").query();
        robot.interact(() -> {
            secret.setText("s3cret");
            robot.lookup("#dialog-action").queryButton().fire();
        });
        assertThat(reply.get(30, TimeUnit.SECONDS)).contains("s3cret");
        assertThat(secret.getText()).isEmpty();
    }

    @Test
    void passwordPromptReturnsPasswordOrEmptyIfCancelled(FxRobot robot) {
        List<Optional<String>> passwords = new ArrayList<>();
        for (String button : List.of("#dialog-action", "#dialog-cancel")) {
            robot.interact(() -> {
                ConnectPrompts.askPassword(
                        Window.getWindows().getFirst(),
                        Connection.of(ConnectForm.of("", '/')),
                        false,
                        false,
                        Texts.load(),
                        result ->
                                passwords.add(result.map(filled -> filled.form().password())));
                type(robot, "#ask-password", "s3cret");
                robot.lookup(button).queryButton().fire();
            });
        }
        assertThat(passwords).containsExactly(Optional.of("s3cret"), Optional.empty());
    }

    @Test
    void sectionsShowWhetherTheyHaveSettings(FxRobot robot) {
        robot.interact(() -> {
            dialog.show(Connection.of(SshConnectionTest.form("node")));
            robot.lookup("#connect-fill")
                    .queryAs(MenuButton.class)
                    .getItems()
                    .get(1)
                    .fire();
            assertThat(mark(robot, "tls")).isEqualTo("Has settings");
            assertThat(mark(robot, "tunnel")).isEqualTo("Has settings");
            type(robot, "#connect-ssh", "");
            type(robot, "#connect-metrics", "");
            assertThat(mark(robot, "tunnel")).isNull();
            assertThat(mark(robot, "advanced")).isNull();
        });
    }

    @Test
    void invalidFieldOpensAndMarksItsSectionUntilItIsEdited(FxRobot robot) {
        robot.interact(() -> {
            dialog.show(Connection.of(ConnectForm.of(kit.freeEndpoint().toString(), '/')));
            type(robot, "#connect-metrics", "ftp://h");
            robot.lookup("#dialog-action").queryButton().fire();
        });
        expect(() -> robot.lookup("#connect-metrics").query().isFocused());
        assertThat(mark(robot, "advanced")).isEqualTo("Has an error");
        robot.interact(() -> type(robot, "#connect-metrics", ""));
        assertThat(mark(robot, "advanced")).isNull();
    }

    @Test
    void adviceOpensItsField(FxRobot robot) {
        TestCluster cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        cluster.enableAuth();
        robot.interact(() -> dialog.showAndCheck(Connection.of(ConnectForm.of(cluster.url(), '/'))));
        expect(() -> mark(robot, "general").equals("Has an error"));
        robot.clickOn("#connect-tls");
        robot.interact(() -> robot.lookup("#check-edit-USER").queryButton().fire());
        expect(() -> robot.lookup("#connect-user").query().isFocused());
    }

    private static String mark(FxRobot robot, String section) {
        return robot.lookup("#connect-" + section + " .section-mark").query().getAccessibleText();
    }

    @Test
    void opensWithFocusOnFirstEmptyField(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.show(Connection.of(ConnectForm.of("http://127.0.0.1:1", '/'))));
        expect(() -> isFullyVisible(robot, "#connect-password") && isFullyVisible(robot, "#dialog-action"));
        assertThat(robot.lookup("#connect-user").query().isFocused()).isTrue();
    }

    @Test
    void tabKeyMovesFocusOutOfMappingField(FxRobot robot) {
        robot.interact(() -> dialog.show(Connection.of(ConnectForm.of("", '/'))));
        robot.clickOn("#connect-advanced");
        TextArea mapping = robot.lookup("#connect-mapping").queryAs(TextArea.class);
        robot.interact(mapping::requestFocus);
        robot.push(KeyCode.TAB);
        assertThat(mapping.isFocused()).isFalse();
        assertThat(mapping.getText()).isEmpty();
    }

    @Test
    void showsInvalidAddressErrorInline(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.showAndCheck(Connection.of(ConnectForm.of("ftp://h", '/'))));
        expect(() -> robot.lookup("#dialog-problem").query().isVisible());
    }

    @Test
    void savesAllFieldsOnceConnectionIsNamed(FxRobot robot) throws Exception {
        robot.interact(() -> dialog.show(Connection.of(ConnectForm.of("https://a:2379", '/'))));
        robot.interact(() -> robot.lookup("#connection-save").queryButton().fire());
        assertThat(robot.lookup("#connection-name-problem").query().isVisible()).isTrue();
        assertThat(saved).isEmpty();
        robot.interact(() -> {
            type(robot, "#connection-name", " orders ");
            type(robot, "#connection-group", "shop");
            type(robot, "#connect-user", "root");
            type(robot, "#connect-ca", "/pki/ca.crt");
            robot.lookup("#connection-kind").<Connection.Kind>queryComboBox().setValue(Connection.Kind.PRODUCTION);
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
                        ConnectForm.of("https://a:2379", '/')
                                .with(FormText.USER, "root")
                                .with(FormText.CA, "/pki/ca.crt")
                                .withCautions(Set.of(WriteCaution.PRODUCTION))));
    }

    @Test
    void savedConnectionsAreOfferedByName(FxRobot robot) {
        robot.interact(() -> {
            Connection any = Connection.of(ConnectForm.of("http://kept:1", '/'));
            dialog.offer(List.of(any.named("web"), any.named("Orders"), any.named("billing")));
            dialog.show(Connection.of(ConnectForm.of("", '/')));
            MenuButton choice = robot.lookup("#connect-fill").queryAs(MenuButton.class);
            assertThat(((Menu) choice.getItems().getFirst()).getItems())
                    .extracting(MenuItem::getText)
                    .containsExactly("billing", "Orders", "web");
        });
    }

    @Test
    void selectingSavedConnectionFillsTheFields(FxRobot robot) {
        robot.interact(() -> {
            Connection kept =
                    Connection.of(ConnectForm.of("http://kept:1", '/')).named("kept");
            dialog.offer(List.of(kept));
            dialog.show(Connection.of(ConnectForm.of("", '/')));
            MenuButton choice = robot.lookup("#connect-fill").queryAs(MenuButton.class);
            ((Menu) choice.getItems().getFirst()).getItems().getFirst().fire();
            assertThat(robot.lookup("#address").queryAs(TextField.class).getText())
                    .isEqualTo("http://kept:1");
            type(robot, "#connection-name", "twin");
            dialog.fill(kept);
            robot.lookup("#connection-save").queryButton().fire();
            assertThat(saved).containsExactly(kept.named("twin"));
        });
    }

    @Test
    void enteringEtcdctlCommandOverridesPresetWithoutEnablingSudo(FxRobot robot) {
        robot.interact(() -> {
            dialog.show(Connection.of(SshConnectionTest.form("node")).named("n"));
            robot.lookup("#connect-fill")
                    .queryAs(MenuButton.class)
                    .getItems()
                    .get(1)
                    .fire();
            assertThat(robot.lookup("#connect-metrics").queryTextInputControl().getText())
                    .endsWith(":2381");
            type(robot, "#address", "etcdctl --endpoints https://[127.0.0.1]:1 --cacert /ca --user me:pw");
            robot.lookup("#connection-save").queryButton().fire();
            assertThat(saved).isEmpty();
            robot.lookup("#connection-save").queryButton().fire();
        });

        assertThat(saved.getFirst().form())
                .isEqualTo(new ConnectForm(
                        Map.of(
                                FormText.ADDRESSES,
                                "https://127.0.0.1:1",
                                FormText.SSH,
                                "node",
                                FormText.USER,
                                "me",
                                FormText.CA,
                                "/ca"),
                        new ConnectForm.Passwords("pw", ""),
                        TlsFiles.Check.ON,
                        ConnectForm.Location.SSH,
                        Set.of(),
                        '/'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'command':'sudo -n forward'", "'ssh':'a','tlsFiles':'sudo'"})
    void asksBeforeImportingConnectionThatRunsCommands(String fields, FxRobot robot) throws Exception {
        List<Connection> imported = List.of(SshConnectionTest.stored(fields));
        for (String button : List.of("#dialog-cancel", "#dialog-action")) {
            robot.interact(() -> {
                ConnectPrompts.confirmImport(
                        Window.getWindows().getFirst(), imported, Texts.load(), () -> saved.addAll(imported));
                assertThat(robot.lookup(".dialog-path").queryLabeled().getText())
                        .contains("sudo -n");
                assertThat(saved).isEmpty();
                robot.lookup(button).queryButton().fire();
            });
        }
        assertThat(saved).isEqualTo(imported);
    }

    private static void type(FxRobot robot, String field, String text) {
        robot.lookup(field).queryAs(TextField.class).setText(text);
    }

    @Test
    void cancellingCheckEnablesConnectAgain(FxRobot robot) throws Exception {
        TestCluster silent = kit.cluster();
        silent.member("m1").freeze();
        robot.interact(() -> dialog.showAndCheck(Connection.of(ConnectForm.of(silent.url(), '/'))));
        expect(() -> robot.lookup("#check-TCP").query().getStyleClass().contains("step-done"));
        robot.interact(() -> robot.lookup("#check-cancel").queryButton().fire());
        expect(() -> !robot.lookup("#dialog-action").query().isDisabled());
        assertThat(robot.lookup("#check-cancel").query().isVisible()).isFalse();
    }

    @Test
    void offersToOpenAnywayWhenAuthCheckFails(FxRobot robot) throws Exception {
        TestCluster cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        cluster.enableAuth();
        Endpoint endpoint = cluster.endpoints().getFirst();
        robot.interact(() -> dialog.showAndCheck(Connection.of(ConnectForm.of(endpoint.toString(), '/'))));
        expect(() -> robot.lookup("#check-AUTH").query().getStyleClass().contains("step-failed"));
        expect(() -> robot.lookup("#check-anyway").query().isVisible());
        robot.interact(() -> robot.lookup("#check-anyway").queryButton().fire());
        expect(() -> !opened.isEmpty());
        assertThat(opened.getFirst().endpoints()).containsExactly(endpoint);
    }

    @ParameterizedTest
    @ValueSource(strings = {"#address", "#connect-password", "#connect-ca", "#connect-mapping", "#connect-READ_ONLY"})
    void editDiscardsTheCheckAndKeepsItsAdvice(String input, FxRobot robot) {
        TestCluster cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        cluster.enableAuth();
        robot.interact(() -> dialog.showAndCheck(Connection.of(ConnectForm.of(cluster.url(), '/'))));
        kit.clock().settle();
        robot.interact(() -> type(robot, "#connection-name", "A name is not checked"));
        expect(() -> robot.lookup("#check-anyway").query().isVisible());

        robot.interact(() -> {
            if (robot.lookup(input).query() instanceof CheckBox box) {
                box.fire();
            } else {
                robot.lookup(input).queryTextInputControl().appendText("1");
            }
        });

        expect(() -> !robot.lookup("#check-anyway").query().isVisible());
        assertThat(robot.lookup(".check-step").queryAll()).isEmpty();
        assertThat(robot.lookup("#check-list").query().isVisible()).isTrue();
    }

    @Test
    void editDuringACheckKeepsItFromConnecting(FxRobot robot) {
        TestCluster cluster = kit.cluster();
        Hold response = cluster.traffic().holdNextResponse(_ -> true);
        robot.interact(() -> dialog.showAndCheck(Connection.of(ConnectForm.of(cluster.url(), '/'))));
        expect(() -> robot.lookup("#check-cancel").query().isVisible());

        robot.interact(robot.lookup("#connect-READ_ONLY").queryAs(CheckBox.class)::fire);
        response.release();
        expect(opened::isEmpty);

        robot.interact(() -> robot.lookup("#dialog-action").queryButton().fire());
        expect(() -> opened.size() == 1);
        assertThat(opened.getFirst().cautions()).containsExactly(WriteCaution.READ_ONLY);
    }

    private static boolean isFullyVisible(FxRobot robot, String query) {
        Node node = robot.lookup(query).query();
        Bounds bounds = FxExtension.onFx(() -> node.localToScene(node.getLayoutBounds()));
        return node.isVisible()
                && bounds.getHeight() > 0
                && bounds.getMaxY() <= node.getScene().getHeight()
                && bounds.getMaxX() <= node.getScene().getWidth();
    }

    private void expect(Callable<Boolean> condition) {
        kit.clock().settle();
        assertThat(FxExtension.onFx(condition)).isTrue();
    }
}
