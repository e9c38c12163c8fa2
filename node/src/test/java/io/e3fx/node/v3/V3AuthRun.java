package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;

/**
 * A fixture that applies v3 auth commands in sequence. The default caller is the cluster member itself rather than a
 * user.
 */
final class V3AuthRun {
    private static final Caller MEMBER = new Caller.Member();

    private AuthStore auth = AuthStore.EMPTY;

    AuthStore auth() {
        return auth;
    }

    /** Applies commands that must succeed. */
    V3AuthRun applyAll(V3AuthChange... commands) {
        for (V3AuthChange command : commands) {
            AuthStore.Transition transition = auth.apply(command, MEMBER);
            assertThat(transition.rejection()).as("%s", command).isEmpty();
            auth = transition.next();
        }
        return this;
    }

    /** Applies a command, asserts that it is rejected and changes nothing, and returns the error. */
    V3Rejection rejected(V3AuthChange command) {
        return rejected(command, MEMBER);
    }

    V3Rejection rejected(V3AuthChange command, Caller caller) {
        AuthStore.Transition transition = auth.apply(command, caller);
        assertThat(transition.next()).isSameAs(auth);
        return transition.rejection().orElseThrow();
    }

    /** Creates the root user with the root role and enables auth. */
    V3AuthRun enabled() {
        return applyAll(addUser("root"), new V3AuthChange.GrantRole("root", "root"), new V3AuthChange.Enable());
    }

    /** Returns a {@code Caller} for the user, as if the user had logged in at the current auth revision. */
    Caller caller(String user) {
        return new Caller.User(user, auth.revision());
    }

    static V3AuthChange addUser(String name) {
        return new V3AuthChange.AddUser(name, Optional.of(hash(0)));
    }

    static V3AuthChange grant(String role, V3Permission.Type type, KeyRange keys) {
        return new V3AuthChange.GrantPermission(role, new V3Permission(type, keys));
    }

    static V3PasswordHash hash(int number) {
        return new V3PasswordHash("$2a$10$%053d".formatted(number));
    }
}
