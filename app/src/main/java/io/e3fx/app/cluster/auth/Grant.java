package io.e3fx.app.cluster.auth;

import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Role;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The effect of granting a permission to a role. etcd replaces the permission for the same keys, so Write would remove
 * Read. This grant adds to it instead. Immutable.
 *
 * @param replaces whether the user has chosen to replace the role's permission for the same keys
 */
record Grant(Role role, Permission wanted, boolean replaces) {

    /** Whether the role's permission for the same keys allows something that the wanted one does not. */
    boolean isNarrower() {
        return wanted.access() != Access.READ_WRITE
                && role.permissions().stream().anyMatch(held -> hasSameKeys(held) && held.access() != wanted.access());
    }

    /** Returns the role's permissions that cover any of the keys, starting with the one for the same keys. */
    List<Permission> before() {
        return role.permissions().stream()
                .filter(held -> held.keys().range().overlaps(wanted.keys().range()))
                .sorted(Comparator.comparing(held -> !hasSameKeys(held)))
                .toList();
    }

    List<Permission> after() {
        return Stream.concat(Stream.of(granted()), before().stream().filter(held -> !hasSameKeys(held)))
                .toList();
    }

    List<AccountChange> changes() {
        return role.grant(granted());
    }

    /** Whether etcd can change the permission only by revoking it first. */
    boolean interruptsAccess() {
        return changes().stream().anyMatch(AccountChange.RevokePermission.class::isInstance);
    }

    Permission granted() {
        return isNarrower() && !replaces ? new Permission(wanted.keys(), Access.READ_WRITE) : wanted;
    }

    private boolean hasSameKeys(Permission held) {
        return held.keys().isSame(wanted.keys());
    }
}
