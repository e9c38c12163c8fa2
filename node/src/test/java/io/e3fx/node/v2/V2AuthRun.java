package io.e3fx.node.v2;

import java.util.List;
import java.util.Optional;

/** A fixture that applies v2 auth changes in sequence, and records how far each change advances the etcd index. */
final class V2AuthRun {
    static final V2PasswordHash OLD = hash('o');
    static final V2PasswordHash NEW = hash('n');

    private Auth auth = Auth.of(Auth.Phase.DISABLED);
    private int indexesTaken;

    static V2PasswordHash hash(char filler) {
        return new V2PasswordHash("$2a$10$" + String.valueOf(filler).repeat(53));
    }

    static V2AuthRun untouched() {
        V2AuthRun run = new V2AuthRun();
        run.auth = Auth.UNTOUCHED;
        return run;
    }

    /** Applies a change that must succeed. */
    V2AuthRun with(V2AuthChange change) {
        AuthOutcome outcome = apply(change);
        if (outcome instanceof AuthOutcome.Rejected) {
            throw new AssertionError(outcome);
        }
        return this;
    }

    V2AuthRun withUser(String name, String... roles) {
        return with(put(name, roles.length == 0 ? TextList.ABSENT : TextList.of(roles)));
    }

    AuthOutcome apply(V2AuthChange change) {
        Auth.Transition transition = auth.apply(change);
        auth = transition.next();
        indexesTaken = transition.indexesTaken();
        return transition.outcome();
    }

    Auth auth() {
        return auth;
    }

    /** Returns how far the last change advanced the etcd index. */
    int indexesTaken() {
        return indexesTaken;
    }

    static V2AuthChange put(String name, TextList roles) {
        return new V2AuthChange.PutUser(name, Optional.of(OLD), roles);
    }

    static V2AuthChange update(String name, List<String> grant, List<String> revoke) {
        return new V2AuthChange.UpdateUser(name, Optional.empty(), grant, revoke);
    }

    static V2AuthChange grant(String role, V2Permissions permissions) {
        return new V2AuthChange.UpdateRole(role, Optional.of(permissions), Optional.empty());
    }

    static V2AuthChange revoke(String role, V2Permissions permissions) {
        return new V2AuthChange.UpdateRole(role, Optional.empty(), Optional.of(permissions));
    }

    static AuthOutcome conflict(String message) {
        return new AuthOutcome.Rejected(new AuthRejection.Conflict(message));
    }

    static AuthOutcome missing(String message) {
        return new AuthOutcome.Rejected(new AuthRejection.Missing(message));
    }

    static AuthOutcome invalid(String message) {
        return new AuthOutcome.Rejected(new AuthRejection.Invalid(message));
    }

    static AuthOutcome forbidden(String message) {
        return new AuthOutcome.Rejected(new AuthRejection.Forbidden(message));
    }
}
