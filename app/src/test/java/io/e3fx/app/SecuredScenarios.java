package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.accounts.AccountsTool;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.shell.Settings;
import io.e3fx.launcher.client.AccountChange;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Permission;
import io.e3fx.launcher.client.v3.V3Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** Connecting to clusters that want to know who asks: by certificates, or by a user who may read one directory. */
@ExtendWith(FxExtension.class)
abstract class SecuredScenarios {

    @TempDir
    static Path home;

    private Path folder;
    private Wiring wiring;
    private ProcessDriver driver;
    private final List<String> curlOptions = new ArrayList<>();
    private Optional<OneMember> member = Optional.empty();

    /** A cluster of one member that wants these certificates, or none. */
    abstract OneMember member(Path folder, Optional<Certificates> certificates) throws IOException;

    /** To be called by a start method of the class itself: TestFX looks for it there alone. */
    final void open(Stage stage) throws IOException {
        folder = Files.createTempDirectory(home, "s");
        wiring = new Wiring(stage, Optional.of(folder), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void drive(FxRobot robot) {
        driver = new ProcessDriver(robot, wiring);
    }

    @AfterEach
    void end() throws InterruptedException {
        driver.close();
        member.ifPresent(OneMember::close);
    }

    @Test
    void theEtcdOfAKubernetesClusterOpensWithItsThreeFiles() throws Exception {
        Certificates certificates = Certificates.in(folder.resolve("pki"));
        start(Optional.of(certificates));
        for (String option : List.of("cacert=ca.crt", "cert=client.crt", "key=client.key")) {
            String[] parts = option.split("=");
            curlOptions.addAll(
                    List.of("--" + parts[0], certificates.file(parts[1]).toString()));
        }
        put("/registry/pods/default/web", "a pod");
        put("/registry/secrets/default/web", "k8s:enc:aescbc:v1:key1:data");
        showDialog();
        enter(certificates);
        driver.press(KeyCode.ENTER);
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.await("the mark", () -> driver.count("#lift-guard") == 1);
        driver.reveal("/registry/pods/default/web");
        driver.await("the value", () -> driver.value().equals("a pod"));
        driver.tabTo("#lift-guard");
        driver.press(KeyCode.SPACE);
        driver.click("#dialog-action");
        driver.await("the guard is lifted", () -> driver.isUsable("#edit"));
        edit("another pod");
        driver.await("saved", () -> curl().get("/registry/pods/default/web").equals("another pod"));
    }

    @Test
    void aKeptConnectionWithCertificatesIsOpenAgainAfterARestart() throws Exception {
        Certificates certificates = Certificates.in(folder.resolve("pki"));
        start(Optional.of(certificates));
        showDialog();
        enter(certificates);
        enter("#connection-name", "orders");
        driver.press(KeyCode.ENTER);
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        restart();
        driver.await("it is open again", ProcessDriver.START, () -> driver.shows("Live"));
        for (int tabs = 0; tabs < 5 && driver.hasWorkspace(); tabs++) {
            driver.press(KeyCode.SHORTCUT, KeyCode.W);
        }
        assertThat(driver.hasWorkspace()).isFalse();
        restart();
        assertThat(driver.hasWorkspace()).isFalse();
        driver.click("#connection-orders");
        driver.await("live by the list", ProcessDriver.START, () -> driver.shows("Live"));
    }

    /** Ends the window and starts another one with what the first has left. */
    private void restart() throws InterruptedException {
        driver.close();
        FxRobot robot = driver.robot();
        robot.interact(() -> {
            Optional<Path> left = Optional.of(folder);
            wiring = new Wiring(
                    new Stage(), left, Wiring.settingsFile(left).load().settings());
            wiring.window().show();
        });
        driver = new ProcessDriver(robot, wiring);
    }

    private void enter(Certificates certificates) {
        enter("#connect-ca", certificates.file("ca.crt").toString());
        enter("#connect-certificate", certificates.file("client.crt").toString());
        enter("#connect-key", certificates.file("client.key").toString());
    }

    @Test
    void aUserSeesTheDirectoryThatItsRoleGrants() throws Exception {
        startWithUserTeam();
        showDialog();
        enter("#connect-user", "team");
        enter("#connect-password", "s3cret");
        driver.press(KeyCode.ENTER);
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.reveal("/team/greeting");
        driver.await("the value", () -> driver.value().equals("hello"));
        assertThat(driver.isInTree("/other")).isFalse();
        edit("bye");
        driver.await("saved", () -> driver.value().equals("bye") && driver.isUsable("#edit"));
    }

    @Test
    void aRejectedPasswordIsAskedForAndTheTabSignsInAgain() throws Exception {
        startWithUserTeam();
        ClusterAccess access = ClusterAccess.of(Endpoint.parseList(url()))
                .with(ApiVersion.V3)
                .as(new Credentials("team", "outdated"), Accounts.UNKNOWN);
        signInWhenPrompted(access, "Not signed in");
        driver.await("its keys", () -> driver.isInTree("/team"));
    }

    /** Dismisses the prompt, which must not open again by itself, and signs in from the banner. */
    final void signInWhenPrompted(ClusterAccess access, String banner) {
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.await("the banner", () -> driver.showsPartly(banner));
        assertThat(driver.showsPartly("Connection lost")).isFalse();

        driver.await("the prompt", () -> driver.hasFocus("#accounts-password"));
        driver.press(KeyCode.ESCAPE);
        driver.await("it is closed", () -> driver.count("#accounts-password") == 0);
        driver.click("Sign in…");
        driver.await("the dialog", () -> driver.hasFocus("#accounts-password"));
        assertThat(driver.count("#accounts-password")).isEqualTo(1);
        driver.type("s3cret");
        driver.click("#dialog-action");

        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
    }

    @Test
    void changesAreDisabledWhereTheRolesGrantNoWritePermission() throws Exception {
        startWithUserTeam();
        ClusterAccess access = ClusterAccess.of(Endpoint.parseList(url())).with(ApiVersion.V3);
        grantOther(Permission.Access.READ);
        driver.robot()
                .interact(() ->
                        wiring.window().openRemote(access.as(new Credentials("team", "s3cret"), Accounts.UNKNOWN)));
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));

        driver.reveal("/other/secret");
        driver.await("the value", () -> driver.value().equals("hidden"));
        driver.await("the reason", () -> driver.showsPartly("No write permission for /other/secret"));
        assertThat(List.of("#edit", "#delete", "#ttl-set")).noneMatch(driver::isUsable);
        for (AppCommand command : List.of(AppCommand.NEW_KEY, AppCommand.RENAME, AppCommand.DELETE, AppCommand.TTL)) {
            driver.robot().interact(() -> driver.workspace().run(command));
            assertThat(driver.count("#dialog-action")).isZero();
        }
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.reveal("/team/greeting");
        driver.await("its own key", () -> driver.isUsable("#edit") && driver.isUsable("#ttl-set"));

        driver.reveal("/other/secret");
        grantOther(Permission.Access.READ_WRITE);
        driver.robot().interact(() -> driver.workspace().run(AppCommand.REFRESH));
        edit("mine");
        driver.await("saved", () -> driver.value().equals("mine") && driver.isUsable("#edit"));
    }

    private void grantOther(Permission.Access access) throws Exception {
        ClientOptions root = ClientOptions.defaults().withCredentials(new Credentials("root", "s3cret"));
        try (V3Client client = new V3Client(Endpoint.parseList(url()), root)) {
            client.accounts()
                    .apply(new AccountChange.Allow(
                            "team", new Permission(new Permission.Keys.Prefix(Bytes.of("/other/")), access)));
        }
    }

    private void startWithUserTeam() throws Exception {
        start(Optional.empty());
        put("/team/greeting", "hello");
        put("/other/secret", "hidden");
        ask("auth/role/add", "{\"name\":\"team\"}");
        ask(
                "auth/role/grant",
                "{\"name\":\"team\",\"perm\":{\"permType\":\"READWRITE\",\"key\":\"%s\",\"range_end\":\"%s\"}}"
                        .formatted(V3Curl.base64("/team/"), V3Curl.base64("/team0")));
        ask("auth/role/add", "{\"name\":\"root\"}");
        for (String user : List.of("root", "team")) {
            ask("auth/user/add", "{\"name\":\"%s\",\"password\":\"s3cret\"}".formatted(user));
            ask("auth/user/grant", "{\"user\":\"%s\",\"role\":\"%s\"}".formatted(user, user));
        }
        ask("auth/enable", "{}");
    }

    @Test
    void aRoleForOneDirectoryIsAllThatItsUserSees() throws Exception {
        start(Optional.empty());
        put("/team/greeting", "hello");
        put("/other/secret", "hidden");
        limitAUserOf(ApiVersion.V3);
    }

    /** There is {@code /team/greeting}, and something else that the user shall not see. */
    final void limitAUserOf(ApiVersion api) {
        ClusterAccess access = ClusterAccess.of(Endpoint.parseList(url())).with(api);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.robot().interact(() -> driver.workspace().run(AccountsTool.OPEN));
        driver.click("#accounts-ADD_ROLE");
        driver.await("the dialog", () -> driver.hasFocus("#accounts-name"));
        driver.type("team");
        enter("#accounts-first", "/team/");
        driver.click("#dialog-action");
        driver.await("the role", () -> driver.showsPartly("/team/"));
        driver.click("#accounts-ADD_USER");
        driver.await("the dialog", () -> driver.hasFocus("#accounts-name"));
        driver.type("ann");
        enter("#accounts-password", "s3cret");
        enter("#accounts-again", "s3cre");
        driver.robot()
                .clickOn((Node node) ->
                        node instanceof CheckBox role && role.getText().equals("team"));
        driver.click("#dialog-action");
        driver.await("the mistake is said", () -> driver.showsPartly("passwords do not match"));
        enter("#accounts-again", "s3cret");
        driver.click("#dialog-action");
        driver.await("the user", () -> driver.shows("ann"));

        driver.click("#accounts-ENABLE");
        driver.await("the dialog", () -> driver.hasFocus("#accounts-password"));
        driver.type("r00t");
        enter("#accounts-again", "r00t");
        driver.click("#dialog-action");
        driver.await("signed in anew", () -> driver.showsPartly("You are signed in as root"));
        driver.await("live again", ProcessDriver.START, () -> driver.shows("Live"));
        driver.await("all keys", () -> driver.isInTree("/other"));

        driver.robot().clickOn("ann");
        driver.click("#accounts-SIGN_IN");
        driver.await("the dialog", () -> driver.hasFocus("#accounts-password"));
        driver.type("s3cre");
        driver.click("#dialog-action");
        driver.await("no tab is opened", () -> driver.showsPartly("Check the user name, the password"));
        enter("#accounts-password", "s3cret");
        driver.click("#dialog-action");
        driver.await(
                "her tab",
                () -> driver.workspace()
                        .cluster()
                        .session()
                        .accounts()
                        .orElseThrow()
                        .user()
                        .equals(Optional.of("ann")));
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.reveal("/team/greeting");
        driver.await("the value", () -> driver.value().equals("hello"));
        assertThat(driver.isInTree("/other")).isFalse();
        edit("bye");
        driver.await("saved", () -> driver.value().equals("bye") && driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AccountsTool.OPEN));
        driver.await("why not", () -> driver.showsPartly("requires the root role"));
        assertThat(driver.isUsable("#accounts-ADD_USER")).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    final void start(Optional<Certificates> certificates) throws Exception {
        member = Optional.of(member(folder.resolve("m"), certificates));
        var _ = member.get().awaitServing();
    }

    final String url() {
        return member.orElseThrow().url();
    }

    private void showDialog() {
        driver.click("#address");
        driver.type(url());
        driver.click("#connect-options");
        driver.await("the dialog", () -> driver.hasFocus("#connect-user"));
    }

    /** Goes to a field with the keyboard; a long path is pasted. */
    private void enter(String field, String text) {
        driver.tabTo(field);
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup(field)
                        .queryAs(TextInputControl.class)
                        .setText(text));
    }

    /** By the menu's command: what is said on top of the page may still move the button. */
    private void edit(String text) {
        driver.await("it can be edited", () -> driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EDIT));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(text);
        driver.click("#save");
    }

    private void put(String key, String value) {
        curl().put(key, value);
    }

    private void ask(String method, String question) {
        assertThat(curl().ask(method, question)).doesNotContain("\"error\"");
    }

    private V3Curl curl() {
        return new V3Curl(url(), curlOptions);
    }
}
