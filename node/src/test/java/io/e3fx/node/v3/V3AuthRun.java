package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;

/** Users and roles that commands are sent to one after the other, by a member unless somebody else is named. */
final class V3AuthRun {
    private static final Caller MEMBER = new Caller.Member();

    private AuthStore auth = AuthStore.EMPTY;

    AuthStore auth() {
        return auth;
    }

    /** Carries out what must not be refused. */
    V3AuthRun done(V3AuthChange... commands) {
        for (V3AuthChange command : commands) {
            AuthStore.Transition transition = auth.apply(command, MEMBER);
            assertThat(transition.refusal()).as("%s", command).isEmpty();
            auth = transition.next();
        }
        return this;
    }

    /** Why {@code command} is refused, which must change nothing. */
    V3Refusal refused(V3AuthChange command) {
        return refused(command, MEMBER);
    }

    V3Refusal refused(V3AuthChange command, Caller caller) {
        AuthStore.Transition transition = auth.apply(command, caller);
        assertThat(transition.next()).isSameAs(auth);
        return transition.refusal().orElseThrow();
    }

    /** A user root with the role root, and authentication is on. */
    V3AuthRun enabled() {
        return done(addUser("root"), new V3AuthChange.GrantRole("root", "root"), new V3AuthChange.Enable());
    }

    /** That user as it is known now. */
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
