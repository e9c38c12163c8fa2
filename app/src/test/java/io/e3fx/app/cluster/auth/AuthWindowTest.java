package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Tests signing in, permissions, and the management of users and roles. */
class AuthWindowTest extends KitWindow {

    @Test
    void userSeesOnlyTheGrantedPrefix() {
        Credentials team = enableAuthWithUserTeam();
        showDialog();
        driver.enter("#connect-user", "team");
        driver.enter("#connect-password", team.password());
        driver.press(KeyCode.ENTER);
        driver.expect("live", () -> driver.shows("Live"));
        driver.reveal("/team/greeting");
        driver.expect("the value", () -> driver.value().equals("hello"));
        assertThat(driver.isInTree("/other")).isFalse();
        edit("bye");
        driver.expect("saved", () -> driver.value().equals("bye") && driver.isUsable("#edit"));
    }

    @Test
    void slowLoginsEndAndTheMembersAppear() {
        cluster.enableAuth();
        Predicate<SentRequest> isLogin = SentRequest.named("Authenticate");
        cluster.traffic().setServerTime(100, request -> Duration.ofSeconds(isLogin.test(request) ? 3 : 0));
        ConnectionSettings root = access(ApiVersion.V3).withCredentials(TestCluster.ROOT, Accounts.UNKNOWN);
        driver.robot().interact(() -> wiring.window().openRemote(root));
        driver.advance(Duration.ofSeconds(15));
        driver.expect("the members", () -> driver.shows("Live") && driver.showsPartly("1 of 1 up"));

        cluster.traffic().takeRequests();
        driver.advance(Duration.ofSeconds(10));
        assertThat(cluster.traffic().takeRequests()).isNotEmpty().noneMatch(isLogin);
    }

    @Test
    void promptsForSignInWhenV3PasswordIsRejected() {
        Credentials team = enableAuthWithUserTeam();
        ConnectionSettings access =
                access(ApiVersion.V3).withCredentials(new Credentials("team", "outdated"), Accounts.UNKNOWN);
        signInWhenPrompted(access, team.password(), "Sign in to team@");
        driver.expect("its keys", () -> driver.isInTree("/team"));
    }

    @Test
    void changedPasswordDoesNotInterruptTyping() {
        startDraftAsTeam();
        cluster.changePassword("team", "rotated");

        for (int second = 0; second < 30; second++) {
            driver.type("x");
            driver.advance(Duration.ofSeconds(1));
        }
        driver.advance(Duration.ofSeconds(10));

        assertThat(driver.dialogs()).isEmpty();
        driver.click("Sign in…");
        driver.type("rotated\n");
        driver.requireLive(ApiVersion.V3);
        driver.click("#save");
        driver.expect("every keystroke", () -> driver.value().contains("x".repeat(30)));
    }

    @Test
    void draftIsAnnouncedForLaterOnlyWhenItsTabCloses() {
        startDraftAsTeam();
        driver.advance(Duration.ofSeconds(5));
        cluster.changePassword("team", "rotated");
        driver.advance(Duration.ofSeconds(30));
        driver.expect("the prompt", () -> driver.hasFocus("#accounts-password"));
        driver.type("rotated\n");

        driver.expect("the draft", () -> driver.showsToast("Restored your draft of /team/greeting"));
        assertThat(driver.showsToast("when you reopen")).isFalse();

        driver.click(".clusters > .tab-header-area .tab:selected .tab-close-button");
        driver.expect("the notice", () -> driver.showsToast("1 draft will be restored when you reopen"));
    }

    private void startDraftAsTeam() {
        open(access(ApiVersion.V3).withCredentials(enableAuthWithUserTeam(), Accounts.UNKNOWN));
        driver.reveal("/team/greeting");
        driver.expect("the key is editable", () -> driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EDIT));
        driver.type("draft");
    }

    @Test
    void promptsForSignInWhenV2PasswordIsRejected() {

        cluster.http("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"s3cret\"}");
        cluster.http("PUT", "/v2/auth/enable", "");
        signInWhenPrompted(
                access(ApiVersion.V2).withCredentials(new Credentials("root", "wrong"), Accounts.UNKNOWN),
                "s3cret",
                "denies access");
    }

    @Test
    void v2UserWhoIsDeniedTheRootOpensAPermittedKey() {
        cluster.http("PUT", "/v2/keys/team/greeting?value=hello", "");
        cluster.http("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"s3cret\"}");
        cluster.http(
                "PUT", "/v2/auth/roles/team", "{\"role\":\"team\",\"permissions\":{\"kv\":{\"read\":[\"/team/*\"]}}}");
        cluster.http("PUT", "/v2/auth/users/bob", "{\"user\":\"bob\",\"password\":\"pw\",\"roles\":[\"team\"]}");
        cluster.http("PUT", "/v2/auth/enable", "");
        ConnectionSettings bob = access(ApiVersion.V2).withCredentials(new Credentials("bob", "pw"), Accounts.UNKNOWN);
        driver.robot().interact(() -> wiring.window().openRemote(bob));
        driver.advance(Duration.ofSeconds(5));
        driver.expect("the prompt", () -> driver.hasFocus("#accounts-password"));
        driver.press(KeyCode.ESCAPE);
        driver.expect("the dialog is closed", () -> driver.count("#accounts-password") == 0);

        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("/team/greeting");
        driver.press(KeyCode.ENTER);

        driver.expect(
                "the value", () -> driver.isUsable("#value") && driver.value().equals("hello"));
    }

    /** Dismisses the sign-in prompt, checks that it does not reopen, and signs in from the banner. */
    private void signInWhenPrompted(ConnectionSettings access, String password, String banner) {
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.expect("the banner", () -> driver.showsPartly(banner));
        assertThat(driver.showsPartly("Connection lost")).isFalse();

        driver.expect("the prompt", () -> driver.hasFocus("#accounts-password"));
        driver.press(KeyCode.ESCAPE);
        driver.expect("the dialog is closed", () -> driver.count("#accounts-password") == 0);
        driver.click("Sign in…");
        driver.expect("the dialog", () -> driver.hasFocus("#accounts-password"));
        assertThat(driver.count("#accounts-password")).isEqualTo(1);
        driver.type(password);
        driver.click("#dialog-action");

        driver.expect("live", () -> driver.shows("Live"));
    }

    @Test
    void disablesKeyChangesWithoutWritePermission() {
        Credentials team = enableAuthWithUserTeam();
        cluster.grant("team", V3Permission.Type.READ, "/other/");
        open(access(ApiVersion.V3).withCredentials(team, Accounts.UNKNOWN));

        driver.reveal("/other/secret");
        driver.expect("the value", () -> driver.value().equals("hidden"));
        driver.expect("the reason", () -> driver.showsPartly("No write permission for /other/secret"));
        driver.openTtl();
        assertThat(List.of("#edit", "#delete", "#ttl-set")).noneMatch(driver::isUsable);
        for (AppCommand command : List.of(AppCommand.NEW_KEY, AppCommand.RENAME, AppCommand.DELETE, AppCommand.TTL)) {
            driver.robot().interact(() -> driver.workspace().run(command));
            assertThat(driver.count("#dialog-action")).isZero();
        }
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.reveal("/team/greeting");
        driver.openTtl();
        driver.expect("its own key", () -> driver.isUsable("#edit") && driver.isUsable("#ttl-set"));

        driver.reveal("/other/secret");
        cluster.grant("team", V3Permission.Type.READWRITE, "/other/");
        driver.robot().interact(() -> driver.workspace().run(AppCommand.REFRESH));
        edit("mine");
        driver.expect("saved", () -> driver.value().equals("mine") && driver.isUsable("#edit"));
    }

    private Credentials enableAuthWithUserTeam() {
        put("/team/greeting", "hello");
        put("/other/secret", "hidden");
        Credentials team = cluster.addUser("team", "/team/");
        cluster.enableAuth();
        return team;
    }

    @Test
    void createsARestrictedV3User() {

        put("/team/greeting", "hello");
        put("/other/secret", "hidden");
        createRestrictedUser(ApiVersion.V3);
    }

    @Test
    void createsARestrictedV2User() {

        cluster.putV2("/team/greeting", "hello");
        cluster.putV2("/other/secret", "hidden");
        createRestrictedUser(ApiVersion.V2);
    }

    /**
     * Creates a user in the app. Requires two existing keys: {@code /team/greeting}, which the user may read, and
     * {@code /other/secret}, which the user must not see.
     */
    private void createRestrictedUser(ApiVersion api) {
        openPage(api);
        driver.robot().interact(() -> driver.workspace().run(AccountsTool.OPEN));
        driver.click("#accounts-ADD_ROLE");
        driver.expect("the dialog", () -> driver.hasFocus("#accounts-name"));
        driver.type("team");
        driver.enter("#accounts-first", "/team/");
        driver.click("#dialog-action");
        driver.expect("the role", () -> driver.showsPartly("/team/"));
        driver.click("#accounts-ADD_USER");
        driver.expect("the dialog", () -> driver.hasFocus("#accounts-name"));
        driver.type("ann");
        driver.enter("#accounts-password", "s3cret");
        driver.enter("#accounts-again", "s3cre");
        driver.robot()
                .clickOn((Node node) ->
                        node instanceof CheckBox role && role.getText().equals("team"));
        driver.click("#dialog-action");
        driver.expect("the error", () -> driver.showsPartly("passwords do not match"));
        driver.enter("#accounts-again", "s3cret");
        driver.click("#dialog-action");
        driver.expect("the user", () -> driver.shows("ann"));

        driver.click("#accounts-ENABLE");
        driver.expect("the dialog", () -> driver.hasFocus("#accounts-password"));
        driver.type("r00t");
        driver.enter("#accounts-again", "r00t");
        driver.click("#dialog-action");
        driver.expect("signed in again", () -> driver.showsPartly("You are signed in as root"));
        driver.expect("live again", () -> driver.shows("Live"));
        driver.expect("all keys", () -> driver.isInTree("/other"));

        driver.robot().clickOn("ann");
        driver.click("#accounts-SIGN_IN");
        driver.expect("the dialog", () -> driver.hasFocus("#accounts-password"));
        driver.type("s3cre");
        driver.click("#dialog-action");
        driver.expect("no tab is opened", () -> driver.showsPartly("user name or password is incorrect"));
        driver.enter("#accounts-password", "s3cret");
        driver.click("#dialog-action");
        driver.expect(
                "her tab",
                () -> driver.workspace()
                        .cluster()
                        .session()
                        .accounts()
                        .orElseThrow()
                        .user()
                        .equals(Optional.of("ann")));
        driver.expect("live", () -> driver.shows("Live"));
        driver.reveal("/team/greeting");
        driver.expect("the value", () -> driver.value().equals("hello"));
        assertThat(driver.isInTree("/other")).isFalse();
        edit("bye");
        driver.expect("saved", () -> driver.value().equals("bye") && driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AccountsTool.OPEN));
        driver.expect("the reason", () -> driver.showsPartly("requires the root role"));
        assertThat(driver.isUsable("#accounts-ADD_USER")).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private void showDialog() {
        driver.click("#address");
        driver.type(cluster.url());
        driver.click("#connect-options");
        driver.expect("the dialog", () -> driver.hasFocus("#connect-user"));
    }

    private void edit(String text) {
        driver.expect("the key is editable", () -> driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EDIT));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(text);
        driver.click("#save");
    }
}
