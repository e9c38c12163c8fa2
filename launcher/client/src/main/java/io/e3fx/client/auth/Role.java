package io.e3fx.client.auth;

import io.e3fx.client.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A role and its permissions. Immutable.
 *
 * @param name the role's name. The role named {@link #ROOT} allows everything, regardless of its permissions.
 * @param permissions at most one per set of keys
 * @param sameStartEntries those of a v3 role's entries that share their first key with another, in etcd's order
 */
public record Role(String name, List<Permission> permissions, List<Permission> sameStartEntries) {

    /**
     * The name of the root user and of the root role. While authentication is enabled, the root user must have the root
     * role.
     */
    public static final String ROOT = "root";

    public Role {
        permissions = List.copyOf(permissions);
        sameStartEntries = List.copyOf(sameStartEntries);
    }

    public Role(String name, List<Permission> permissions) {
        this(name, permissions, List.of());
    }

    /** Returns a v3 role. etcd can hold several entries for one range; they add up, and are revoked together. */
    public static Role ofEntries(String name, List<Permission> entries) {
        Map<Permission.Keys, Permission> merged = new LinkedHashMap<>();
        entries.forEach(entry -> merged.merge(entry.keys(), entry, Role::sum));
        Map<Bytes, Long> counts = entries.stream().collect(Collectors.groupingBy(Role::start, Collectors.counting()));
        List<Permission> sameStart = entries.stream()
                .filter(entry -> counts.getOrDefault(start(entry), 0L) > 1)
                .toList();
        return new Role(name, List.copyOf(merged.values()), sameStart);
    }

    private static Permission sum(Permission one, Permission other) {
        return one.access() == other.access() ? one : new Permission(one.keys(), Permission.Access.READ_WRITE);
    }

    private static Bytes start(Permission permission) {
        return permission.keys().range().from();
    }

    /** Returns the permission that a grant for these keys replaces, and that a revoke removes. */
    public Optional<Permission> permissionFor(Permission.Keys keys) {
        return permissions.stream().filter(held -> held.keys().isSame(keys)).findFirst();
    }

    /**
     * Returns the changes that leave this as the role's only entry for its keys. etcd compares a grant only with the first
     * entry that has the same start, and otherwise adds an entry. Any other entry must be revoked first.
     */
    public List<AccountChange> grant(Permission wanted) {
        AccountChange grant = new AccountChange.GrantPermission(name, wanted);
        List<Permission> sameStart = sameStartEntries.stream()
                .filter(entry -> start(entry).equals(start(wanted)))
                .toList();
        List<Permission> held = sameStart.stream()
                .filter(entry -> entry.keys().isSame(wanted.keys()))
                .toList();
        if (held.isEmpty() || held.equals(List.of(sameStart.getFirst()))) {
            return List.of(grant);
        }
        if (held.size() == 1 && held.getFirst().access() == wanted.access()) {
            // A repeated grant must not interrupt the access.
            return List.of();
        }
        return List.of(
                new AccountChange.RevokePermission(
                        name, permissionFor(wanted.keys()).orElseThrow()),
                grant);
    }
}
