package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.json.JsonObject;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessPageTest extends KitWindow {

    @Test
    void createsUserWithAccessToOnePrefixByKeyboard() {
        openAsRoot(access(ApiVersion.V3));
        driver.tabTo("#accounts-ADD_USER");
        driver.press(KeyCode.SPACE);
        driver.type("eve\tpw\tpw\t/eve/\n");
        driver.expect("the new user is selected", () -> driver.shows("User eve"));
        assertThat(driver.texts())
                .contains("Prefix /eve/", "Read and write", "Roles: eve-role")
                .doesNotContain("Prefix /app/");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void asksForTheProductionWordOnceTheFormIsValid() {
        openAsRoot(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        var before = cluster.state().v3Auth();
        driver.click("#accounts-ADD_ROLE");
        driver.press(KeyCode.ENTER);
        assertThat(driver.hasFocus("#production-word")).isFalse();
        driver.type("trainee\n");
        driver.expect("the confirmation", () -> driver.hasFocus("#production-word"));
        assertThat(cluster.state().v3Auth()).isEqualTo(before);

        driver.type("production\n");
        driver.expect("the role", () -> driver.shows("Role trainee"));
    }

    @Test
    void navigatesFromUserToRoleAndRevokesPermission() {
        openAsRoot(access(ApiVersion.V3));
        assertThat(driver.texts()).contains("User bob", "Prefix /app/", "Read and write");
        driver.click("#accounts-granted .hyperlink");
        assertThat(driver.texts()).contains("Role bob", "Users: bob");
        assertThat(driver.isUsable("#accounts-REVOKE")).isFalse();
        driver.click("Prefix /app/");
        driver.click("#accounts-REVOKE");
        driver.click("#dialog-action");
        driver.expect("no permission", () -> driver.shows("No permissions"));
    }

    @Test
    void showsFullAccessForRootAndExplainsDisabledActions() {
        openAsRoot(access(ApiVersion.V3));
        assertThat(driver.count("#accounts-remark")).isZero();
        driver.enter("#accounts-filter", "ROO");
        assertThat(driver.texts()).contains("User root", "Full access");
        assertThat(driver.isUsable("#accounts-REMOVE_USER")).isFalse();
        assertThat(driver.showsPartly("The root user cannot be deleted")).isTrue();
    }

    @Test
    void disablesChangesWhenReadOnly() {
        openAsRoot(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        assertThat(driver.isUsable("#accounts-ADD_USER")).isFalse();
        assertThat(driver.showsPartly("read-only, so users and roles")).isTrue();
    }

    @Test
    void showsGrantedRoleAndKeepsUserSelected() {
        cluster.addUser("ann", "/ann/");
        openAsRoot(access(ApiVersion.V3));
        driver.click("bob");
        driver.click("#accounts-SET_ROLES");
        toggleRole("root");
        driver.click("#dialog-action");
        driver.expect("both roles", () -> driver.shows("Roles: bob, root"));
        assertThat(driver.isUsable("#accounts-SET_ROLES")).isTrue();
    }

    @Test
    void newRoleHasNoPermissionsAndGrantsOnlyAddAccess() {
        openAsRoot(access(ApiVersion.V3));
        driver.click("#accounts-ADD_ROLE");
        driver.type("trainee\n");
        driver.expect("an empty role", () -> driver.shows("Role trainee") && driver.shows("No permissions"));

        driver.click("#accounts-GRANT");
        driver.press(KeyCode.ENTER);
        assertThat(driver.showsPartly("or select All keys")).isTrue();
        driver.type("/shop/*");
        assertThat(driver.showsPartly("takes * literally")).isTrue();
        driver.press(KeyCode.BACK_SPACE);
        driver.press(KeyCode.TAB);
        driver.press(KeyCode.DOWN);
        driver.click("#dialog-action");
        driver.expect("the permission", () -> driver.shows("Prefix /shop/"));

        driver.click("#accounts-GRANT");
        driver.type("/shop/\t");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.DOWN);
        assertThat(driver.texts()).contains("Write", "Read: Prefix /shop/", "Read and write: Prefix /shop/");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("both kinds of access", () -> driver.shows("Read and write"));
    }

    @Test
    void grantThatIsRepeatedAfterItsRevokeGivesTheAccessOfItsPreview() {
        cluster.addUser("admin");
        var sameStart = new KeyRange(ByteString.of("/shop/"), ByteString.of("/shop/a"));
        cluster.commit(new V3AuthChange.GrantPermission("admin", new V3Permission(V3Permission.Type.READ, sameStart)));
        cluster.grant("admin", V3Permission.Type.READ, "/shop/");
        openAsRoot(access(ApiVersion.V3));
        driver.click("#accounts-roles");
        driver.click("#accounts-GRANT");
        driver.type("/shop/\t");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.DOWN);
        assertThat(driver.texts()).contains("Write", "Read and write: Prefix /shop/");
        cluster.traffic().dropNextResponse(SentRequest.named("RoleRevokePermission"));
        driver.click("#dialog-action");
        driver.expect("the failure", () -> driver.showsPartly("may have been applied"));

        driver.click("#dialog-action");

        expectLine("GRANT_PERMISSION", "admin: read and write /shop/ (prefix)", "APPLIED");
    }

    @Test
    void enablesAuthWithPasswordlessRootAndReportsIgnoredPassword() {
        cluster.commit(new V3AuthChange.AddUser("root", Optional.empty()));
        cluster.commit(new V3AuthChange.AddUser("dana", Optional.empty()));
        open(access(ApiVersion.V3));
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT4);
        driver.click("#accounts-SET_PASSWORD");
        driver.type("pw\tpw\n");
        driver.expect("no claim of success", () -> driver.showsToast("not verified"));

        driver.click("#accounts-ENABLE");
        driver.type("pw\tpw\n");
        driver.expect("root's view", () -> driver.showsPartly("signed in as root") && driver.shows("User dana"));
        driver.click("#accounts-SET_PASSWORD");
        driver.type("pw\tpw\n");
        driver.expect("the error", () -> driver.showsPartly("etcd ignored the password"));
    }

    @Test
    void saysThatV2KeysStayOpenAndAreNotInASnapshot() {
        cluster.putV2("/motto", "plums");
        open(access(ApiVersion.V3));
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT4);
        driver.click("#accounts-ENABLE");
        assertThat(driver.showsPartly("the v2 keys stay open")).isTrue();
        driver.press(KeyCode.ESCAPE);
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT2);
        driver.click("#maintenance-SNAPSHOT");
        assertThat(driver.showsPartly("will not contain the v2 keys")).isTrue();
    }

    @Test
    void enterDoesNotDisableAuth() {
        openAsRoot(access(ApiVersion.V3));
        var before = cluster.state().v3Auth();
        driver.click("#accounts-DISABLE");
        assertThat(driver.showsPartly("Anyone who can reach the cluster")).isTrue();
        driver.press(KeyCode.ENTER);
        assertThat(cluster.state().v3Auth()).isEqualTo(before);
    }

    @Test
    void myChangesNamesTheRolesAndAccessThatWereSent() {
        openAsRoot(access(ApiVersion.V3));
        driver.click("#accounts-SET_ROLES");
        toggleRole("root");
        toggleRole("bob");
        driver.click("#dialog-action");
        expectLine("SET_ROLES", "bob: revoked bob, granted root", "APPLIED");
        driver.click("#accounts-SET_ROLES");
        driver.click("#dialog-action");
        expectLine("SET_ROLES", "bob", "UNCHANGED");

        driver.click("#accounts-roles");
        driver.click("#accounts-GRANT");
        driver.type("/pay/\n");
        expectLine("GRANT_PERMISSION", "bob: read and write /pay/ (prefix)", "APPLIED");
    }

    @ParameterizedTest
    @CsvSource({"false, eve: root, PARTIAL", "true, eve: root; unconfirmed: eve-role: role added, UNKNOWN"})
    void myChangesNamesWhatWasAppliedBeforeAFailure(boolean losesResponse, String subject, String outcome) {
        openAsRoot(access(ApiVersion.V3));
        driver.click("#accounts-ADD_USER");
        driver.type("eve\tpw\tpw\t/eve/");
        toggleRole("root");
        if (losesResponse) {
            cluster.traffic().dropNextResponse(SentRequest.named("RoleAdd"));
        } else {
            cluster.commit(new V3AuthChange.AddRole("eve-role"));
        }
        driver.click("#dialog-action");
        expectLine("ADD_USER", subject, outcome);
    }

    private void toggleRole(String name) {
        driver.robot()
                .clickOn((Node node) ->
                        node instanceof CheckBox role && role.getText().equals(name));
    }

    private void expectLine(String kind, String subject, String outcome) {
        String line = JsonObject.EMPTY
                .with("kind", kind)
                .with("subject", subject)
                .with("outcome", outcome)
                .toString()
                .replaceAll("^\\{|}$", "");
        driver.expect(line, () -> {
            try (Stream<Path> files = Files.walk(home)) {
                Optional<Path> log = files.filter(
                                file -> home.resolve("changes").equals(file.getParent()))
                        .findAny();
                return log.isPresent() && Files.readString(log.get()).contains(line);
            }
        });
    }

    /** As for a user who is known by a certificate, neither the auth revision nor the tab's status reveals it. */
    @Test
    void noticesThatAnotherClientHasEnabledAuthentication() {
        cluster.traffic()
                .setServerTime(100, sent -> Duration.ofMinutes(sent.target().equals("/metrics") ? 10 : 0));
        openBeforeAuthIsEnabled(TestCluster.ROOT);

        driver.expect("the new state", () -> driver.showsPartly("You are signed in as root"));
    }

    @Test
    void doesNotCallAuthenticationDisabledOnceThePasswordIsRejected() {
        openBeforeAuthIsEnabled(new Credentials("root", "wrong"));

        assertThat(driver.showsPartly("Authentication is disabled")).isFalse();
    }

    private void openBeforeAuthIsEnabled(Credentials user) {
        cluster.addUser("root");
        open(access(ApiVersion.V3).withCredentials(user, Accounts.UNKNOWN));
        driver.open("access");
        driver.advance(Duration.ofSeconds(12));
        driver.expect("the old state", () -> driver.showsPartly("Authentication is disabled"));
        cluster.commit(new V3AuthChange.Enable());
        driver.advance(Duration.ofSeconds(12));
    }

    private void openAsRoot(ConnectionSettings access) {
        cluster.addUser("bob", "/app/");
        cluster.enableAuth();
        open(access.withCredentials(TestCluster.ROOT, Accounts.UNKNOWN));
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT4);
    }
}
