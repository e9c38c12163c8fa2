package io.e3fx.node.v2;

import static io.e3fx.node.v2.V2AuthRun.NEW;
import static io.e3fx.node.v2.V2AuthRun.OLD;
import static io.e3fx.node.v2.V2AuthRun.conflict;
import static io.e3fx.node.v2.V2AuthRun.forbidden;
import static io.e3fx.node.v2.V2AuthRun.invalid;
import static io.e3fx.node.v2.V2AuthRun.missing;
import static io.e3fx.node.v2.V2AuthRun.put;
import static io.e3fx.node.v2.V2AuthRun.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Covers recorded case auth-users and other observed etcd behaviour. */
class AuthUsersTest {
    private static final String NOT_UPDATED = "auth: User not updated. Use grant/revoke/password to update the user.";

    private final V2AuthRun run = new V2AuthRun();

    @Test
    void newUserKeepsRoleOrderAndDuplicates() {
        TextList roles = TextList.of("z", "a", "z");

        assertThat(run.apply(put("b", roles))).isEqualTo(new AuthOutcome.UserCreated(new V2User("b", OLD, roles)));
        assertThat(run.indexesTaken()).isEqualTo(1);
    }

    @Test
    void updateSortsRolesAndDropsRepeatedOnes() {
        run.withUser("b", "z", "a", "z");

        assertThat(run.apply(update("b", List.of("m"), List.of()))).isEqualTo(updated("b", OLD, "a", "m", "z"));
        assertThat(run.indexesTaken()).isEqualTo(1);
    }

    @Test
    void putWithoutRolesChangesPasswordOfExistingUser() {
        run.withUser("a", "r");

        assertThat(run.apply(new V2AuthChange.PutUser("a", Optional.of(NEW), TextList.ABSENT)))
                .isEqualTo(updated("a", NEW, "r"));
    }

    @Test
    void rejectsPutWithRolesForExistingUser() {
        run.withUser("a", "r");

        assertThat(run.apply(put("a", TextList.of("r")))).isEqualTo(conflict("auth: User a already exists."));
        assertThat(run.indexesTaken()).isZero();
    }

    @Test
    void newUserNeedsAPassword() {
        AuthOutcome rejected = invalid("auth: Cannot create user a with an empty password");

        assertThat(run.apply(new V2AuthChange.PutUser("a", Optional.empty(), TextList.ABSENT)))
                .isEqualTo(rejected);
        run.withUser("a");
        assertThat(run.apply(new V2AuthChange.PutUser("a", Optional.empty(), TextList.of("r"))))
                .isEqualTo(rejected);
    }

    @Test
    void emptyUpdateSucceedsOnlyWhileUserHasNoRoleList() {
        V2AuthChange nothing = new V2AuthChange.PutUser("a", Optional.empty(), TextList.ABSENT);
        run.withUser("a");

        assertThat(run.apply(nothing)).isEqualTo(updated("a", OLD));
        assertThat(run.apply(nothing)).isEqualTo(invalid(NOT_UPDATED));
        assertThat(run.indexesTaken()).isZero();
    }

    @Test
    void rejectsDuplicateGrant() {
        run.withUser("a", "r");

        assertThat(run.apply(update("a", List.of("r"), List.of())))
                .isEqualTo(conflict("auth: Granting duplicate role r for user a"));
        assertThat(run.apply(update("a", List.of("n", "n"), List.of())))
                .isEqualTo(conflict("auth: Granting duplicate role n for user a"));
        assertThat(run.auth().user("a").orElseThrow().roles()).isEqualTo(TextList.of("r"));
    }

    @Test
    void rejectsRevokeOfUngrantedRole() {
        run.withUser("a", "r");

        assertThat(run.apply(update("a", List.of(), List.of("n"))))
                .isEqualTo(conflict("auth: Revoking ungranted role n for user a"));
        assertThat(run.apply(update("a", List.of("n"), List.of("n"))))
                .as("granted and revoked in one request")
                .isEqualTo(invalid(NOT_UPDATED));
    }

    @Test
    void unknownUserCannotBeUpdatedOrRemoved() {
        assertThat(run.apply(update("a", List.of("r"), List.of()))).isEqualTo(missing("auth: User a does not exist."));
        assertThat(run.apply(new V2AuthChange.DeleteUser("a"))).isEqualTo(missing("auth: User a does not exist"));
        assertThat(run.indexesTaken()).isZero();
    }

    @Test
    void removesUser() {
        run.withUser("a").with(new V2AuthChange.DeleteUser("a"));

        assertThat(run.auth().user("a")).isEmpty();
        assertThat(run.indexesTaken()).isEqualTo(1);
    }

    @Test
    void rootUserAlwaysHasRootRole() {
        assertThat(run.apply(put("root", TextList.ABSENT)))
                .isEqualTo(new AuthOutcome.UserCreated(new V2User("root", OLD, TextList.of("root"))));

        assertThat(run.apply(update("root", List.of("q"), List.of("root"))))
                .as("the response shows the stored value")
                .isEqualTo(updated("root", OLD, "q"));
        assertThat(run.auth().user("root").orElseThrow().roles()).isEqualTo(TextList.of("q", "root"));
        assertThat(run.apply(update("root", List.of("root"), List.of())))
                .isEqualTo(conflict("auth: Granting duplicate role root for user root"));
    }

    @Test
    void cannotDeleteRootWhileAuthIsEnabled() {
        run.withUser("root").with(new V2AuthChange.Enable());

        assertThat(run.apply(new V2AuthChange.DeleteUser("root")))
                .isEqualTo(forbidden("auth: Cannot delete root user while auth is enabled."));
        run.with(new V2AuthChange.Disable()).with(new V2AuthChange.DeleteUser("root"));
        assertThat(run.auth().user("root")).isEmpty();
    }

    @Test
    void listsInUtf8OrderAndHidesUnderscoreNames() {
        for (String name : List.of("\ud83d\ude00", "\uffee", "\u00e9", "b", "_a", "a", "B")) {
            run.withUser(name);
        }

        assertThat(run.auth().listedUsers().map(V2User::name))
                .containsExactly("B", "a", "b", "\u00e9", "\uffee", "\ud83d\ude00");
        assertThat(run.auth().user("_a")).isPresent();
    }

    @Test
    void tracksMemoryUse() {
        run.withUser("ab", "r");
        assertThat(run.auth().bytes()).isEqualTo(224 + 48 + 2 * 2 + 48 + 2);

        run.with(update("ab", List.of(), List.of("r"))).with(new V2AuthChange.CreateRole("r", V2Permissions.ALL));
        assertThat(run.auth().bytes()).isEqualTo(224 + 48 + 2 * 2 + 144 + 48 + 2 + 2 * (48 + 4));

        run.with(new V2AuthChange.DeleteRole("r")).with(new V2AuthChange.DeleteUser("ab"));
        assertThat(run.auth().bytes()).isZero();
    }

    @Test
    void rejectsNameThatIsNotPathSegment() {
        assertThatThrownBy(() -> new V2User("", OLD, TextList.ABSENT)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new V2User("a/b", OLD, TextList.ABSENT)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void passwordHashIsOmittedFromToString() {
        run.withUser("a");

        assertThat(run.auth().toString()
                        + put("a", TextList.ABSENT)
                        + run.auth().user("a"))
                .doesNotContain(OLD.text())
                .contains("PasswordHash[]");
        assertThatThrownBy(() -> new V2PasswordHash("secret"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("not a bcrypt hash");
    }

    private static AuthOutcome updated(String name, V2PasswordHash password, String... roles) {
        return new AuthOutcome.UserUpdated(new V2User(name, password, TextList.of(roles)));
    }
}
