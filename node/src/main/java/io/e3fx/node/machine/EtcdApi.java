package io.e3fx.node.machine;

import io.e3fx.node.v2.V2User;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3User;
import java.util.Locale;
import java.util.Optional;

/** A version of etcd's API. Each has its own keyspace, users and auth setting; both share the members. */
public enum EtcdApi {
    V2,
    V3;

    /**
     * A user with the root role.
     *
     * @param passwordHash the bcrypt hash; empty for a user who authenticates only by certificate
     */
    public record RootUser(Optional<String> passwordHash) {
        @Override
        public String toString() {
            return "RootUser[]";
        }
    }

    /** The API that has auth disabled while the other has it enabled, if any. */
    public static Optional<EtcdApi> unprotected(State state) {
        boolean isV2Enabled = state.v2().auth().isEnabled();
        return isV2Enabled == state.v3Auth().isEnabled() ? Optional.empty() : Optional.of(isV2Enabled ? V3 : V2);
    }

    /** Whether this API has auth disabled while the other has it enabled. */
    public boolean isUnprotected(State state) {
        return unprotected(state).orElse(null) == this;
    }

    public EtcdApi other() {
        return this == V2 ? V3 : V2;
    }

    /** Looks up a user of this API; returns empty unless the user has the root role. */
    public Optional<RootUser> rootUser(State state, String name) {
        return switch (this) {
            case V2 ->
                state.v2()
                        .auth()
                        .user(name)
                        .filter(V2User::hasRootRole)
                        .map(user -> new RootUser(Optional.of(user.password().text())));
            case V3 ->
                state.v3Auth()
                        .user(name)
                        .filter(V3User::hasRootRole)
                        .map(user -> new RootUser(user.password().map(V3PasswordHash::text)));
        };
    }

    /** Returns the name for messages: {@code v2} or {@code v3}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
