package io.e3fx.app.cluster.auth;

import io.e3fx.client.Bytes;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.kv.KeyRange;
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

    private static final Bytes ZERO = Bytes.of(new byte[1]);

    /** Whether the role's permission for the same keys allows something that the wanted one does not. */
    boolean isNarrower() {
        return wanted.access() != Access.READ_WRITE
                && role.permissions().stream().anyMatch(held -> hasSameKeys(held) && held.access() != wanted.access());
    }

    /** Returns the role's permissions that cover any of the keys, starting with the one for the same keys. */
    List<Permission> before() {
        return role.permissions().stream()
                .filter(held -> startsBeforeEnd(held, wanted) && startsBeforeEnd(wanted, held))
                .sorted(Comparator.comparing(held -> !hasSameKeys(held)))
                .toList();
    }

    List<Permission> after() {
        return Stream.concat(Stream.of(granted()), before().stream().filter(held -> !hasSameKeys(held)))
                .toList();
    }

    List<AccountChange> changes() {
        AccountChange grant = new AccountChange.GrantPermission(role.name(), granted());
        // Among permissions with the same start, etcd replaces only the first, and would keep the others.
        long withSameStart = before().stream()
                .filter(held -> range(held).from().equals(range(wanted).from()))
                .count();
        if (replaces && isNarrower() && withSameStart > 1) {
            return List.of(new AccountChange.RevokePermission(role.name(), before().getFirst()), grant);
        }
        return List.of(grant);
    }

    private Permission granted() {
        return isNarrower() && !replaces ? new Permission(wanted.keys(), Access.READ_WRITE) : wanted;
    }

    private boolean hasSameKeys(Permission held) {
        return range(held).equals(range(wanted));
    }

    private static boolean startsBeforeEnd(Permission one, Permission other) {
        Bytes end = range(other).end();
        return end.isEmpty() || range(one).from().compareTo(end) < 0;
    }

    private static KeyRange range(Permission permission) {
        return switch (permission.keys()) {
            case Keys.Key(Bytes name) -> new KeyRange(name, name.concat(ZERO));
            case Keys.Prefix(Bytes start) -> KeyRange.withPrefix(start);
            case Keys.Range(Bytes first, Bytes end) -> new KeyRange(first.equals(ZERO) ? Bytes.EMPTY : first, end);
        };
    }
}
