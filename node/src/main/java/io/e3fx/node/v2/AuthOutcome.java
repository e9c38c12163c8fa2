package io.e3fx.node.v2;

/** The outcome of a {@link V2AuthChange}, the same on every member. */
public sealed interface AuthOutcome {
    record UserCreated(V2User user) implements AuthOutcome {}

    record UserUpdated(V2User user) implements AuthOutcome {}

    record RoleCreated(V2Role role) implements AuthOutcome {}

    record RoleUpdated(V2Role role) implements AuthOutcome {}

    /** A user or role was deleted, or auth was enabled or disabled. */
    record Done() implements AuthOutcome {}

    record Rejected(AuthRejection rejection) implements AuthOutcome {}
}
