package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.cluster.auth.AccountSelection.DisabledReason;
import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Accounts.Scope;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccountSelectionTest {

    private static AccountSelection selection(boolean isOn, Scope scope, String user, String role) {
        return new AccountSelection(
                Optional.of(new Accounts(isOn, scope, List.of(), List.of())),
                Optional.of("ann"),
                false,
                Optional.of(new User(user, List.of())),
                Optional.of(new Line(new Role(role, List.of()), Optional.empty())));
    }

    @Test
    void nonRootUserCanOnlySignIn() {
        AccountSelection now = selection(true, Scope.OWN, "bob", "editors");
        assertThat(Stream.of(Action.values())
                        .filter(action -> now.disabledReason(action).isEmpty()))
                .containsExactly(Action.SIGN_IN);
        assertThat(now.disabledReason(Action.ADD_USER)).contains(DisabledReason.NOT_ROOT);
    }

    @Test
    void disablesActionsThatWouldLockOutRootOrCurrentUser() {
        AccountSelection root = selection(true, Scope.ALL, "root", "root");
        assertThat(root.disabledReason(Action.REMOVE_USER)).contains(DisabledReason.ROOT_USER);
        assertThat(root.disabledReason(Action.SET_PASSWORD)).isEmpty();
        assertThat(root.disabledReason(Action.REMOVE_ROLE)).contains(DisabledReason.ROOT_ROLE);
        assertThat(selection(true, Scope.ALL, "ann", "editors").disabledReason(Action.SET_ROLES))
                .contains(DisabledReason.CURRENT_USER);
        assertThat(selection(false, Scope.ALL, "root", "editors").disabledReason(Action.REMOVE_USER))
                .isEmpty();
    }

    @Test
    void revokeRequiresSelectedPermission() {
        AccountSelection now = selection(true, Scope.ALL, "bob", "editors");
        assertThat(now.disabledReason(Action.GRANT)).isEmpty();
        assertThat(now.disabledReason(Action.REVOKE)).contains(DisabledReason.NO_SELECTION);
    }
}
