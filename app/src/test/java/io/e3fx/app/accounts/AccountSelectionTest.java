package io.e3fx.app.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.accounts.AccountSelection.Action;
import io.e3fx.app.accounts.AccountSelection.Line;
import io.e3fx.app.accounts.AccountSelection.Obstacle;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.Accounts.Scope;
import io.e3fx.launcher.client.Role;
import io.e3fx.launcher.client.User;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccountSelectionTest {

    private static AccountSelection chosen(boolean isOn, Scope scope, String user, String role) {
        return new AccountSelection(
                Optional.of(new Accounts(isOn, scope, List.of(), List.of())),
                Optional.of("ann"),
                false,
                Optional.of(new User(user, List.of())),
                Optional.of(new Line(new Role(role, List.of()), Optional.empty())));
    }

    @Test
    void whoHasNotTheRoleRootMayOnlySignInAsSomebodyElse() {
        AccountSelection now = chosen(true, Scope.OWN, "bob", "editors");
        assertThat(Stream.of(Action.values())
                        .filter(action -> now.obstacle(action).isEmpty()))
                .containsExactly(Action.SIGN_IN);
        assertThat(now.obstacle(Action.ADD_USER)).contains(Obstacle.NOT_ROOT);
    }

    @Test
    void nobodyLocksEverybodyOut() {
        AccountSelection root = chosen(true, Scope.ALL, "root", "root");
        assertThat(root.obstacle(Action.REMOVE_USER)).contains(Obstacle.ROOT_USER);
        assertThat(root.obstacle(Action.SET_PASSWORD)).isEmpty();
        assertThat(root.obstacle(Action.REMOVE_ROLE)).contains(Obstacle.ROOT_ROLE);
        assertThat(chosen(true, Scope.ALL, "ann", "editors").obstacle(Action.SET_ROLES))
                .contains(Obstacle.ONESELF);
        assertThat(chosen(false, Scope.ALL, "root", "editors").obstacle(Action.REMOVE_USER))
                .isEmpty();
    }

    @Test
    void whatIsTakenBackMustHaveBeenGiven() {
        AccountSelection now = chosen(true, Scope.ALL, "bob", "editors");
        assertThat(now.obstacle(Action.ALLOW)).isEmpty();
        assertThat(now.obstacle(Action.FORBID)).contains(Obstacle.NOTHING_CHOSEN);
    }
}
