package io.e3fx.node.v2;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The v2 users and roles, and whether auth is enabled. Immutable, so readers need no lock.
 *
 * @param users by name, in UTF-8 byte order
 * @param roles by name, in UTF-8 byte order; excludes the built-in root role
 * @param bytes the estimated memory use, which is identical on all members
 */
public record Auth(Phase phase, PSortedMap<String, V2User> users, PSortedMap<String, V2Role> roles, long bytes) {
    /** The users and roles of a new cluster. */
    public static final Auth UNTOUCHED = of(Phase.UNTOUCHED);

    /** Whether auth is enabled, and whether it has ever been modified. */
    public enum Phase {
        /**
         * Auth is disabled and has never been modified. The first auth change advances the etcd index by an extra four,
         * because etcd first creates its auth directories.
         */
        UNTOUCHED,
        DISABLED,
        ENABLED
    }

    /** Returns an instance with no users or roles. */
    public static Auth of(Phase phase) {
        return new Auth(phase, TreePMap.empty(TextOrder.BY_UTF8_BYTES), TreePMap.empty(TextOrder.BY_UTF8_BYTES), 0);
    }

    /**
     * The users and roles after a change, and the change's outcome.
     *
     * @param indexesTaken how far the change advances the etcd index. It equals the number of internal writes that etcd
     *     makes for the same change.
     * @param outcome the response for the caller
     */
    public record Transition(Auth next, int indexesTaken, AuthOutcome outcome) {}

    public Transition apply(V2AuthChange change) {
        return V2AuthRules.apply(this, change);
    }

    public boolean isEnabled() {
        return phase == Phase.ENABLED;
    }

    /** Finds a user. The root user always has the root role, even if it was revoked. */
    public Optional<V2User> user(String name) {
        return Optional.ofNullable(users.get(name)).map(V2User::withImplicitRootRole);
    }

    /** Finds a role. The root role always exists. */
    public Optional<V2Role> role(String name) {
        return name.equals(V2Role.ROOT.name()) ? Optional.of(V2Role.ROOT) : Optional.ofNullable(roles.get(name));
    }

    /**
     * Returns the users to list. As with keys, names that start with {@code _} are hidden from listings but otherwise
     * work normally.
     */
    public Stream<V2User> listedUsers() {
        return users.values().stream().filter(user -> !isHidden(user.name())).map(V2User::withImplicitRootRole);
    }

    /** Returns the roles to list, including root. Roles whose names start with {@code _} are hidden. */
    public Stream<V2Role> listedRoles() {
        return roles.plus(V2Role.ROOT.name(), V2Role.ROOT).values().stream().filter(role -> !isHidden(role.name()));
    }

    private static boolean isHidden(String name) {
        return name.startsWith("_");
    }

    /** Whether a user is allowed the access. Nonexistent roles grant nothing. Meaningful only while auth is enabled. */
    public boolean allows(V2User user, AccessRequest access) {
        return user.roles().texts().stream()
                .flatMap(name -> role(name).stream())
                .anyMatch(role -> role.allows(access));
    }

    /**
     * Whether the guest role grants this access to an anonymous caller. For guests, only the requested path is checked,
     * even if the request is recursive.
     */
    public boolean allowsGuest(AccessRequest access) {
        return role(V2Role.GUEST.name())
                .filter(guest -> guest.allows(access.withoutDepth()))
                .isPresent();
    }

    Auth withPhase(Phase newPhase) {
        return new Auth(newPhase, users, roles, bytes);
    }

    /** Adds or replaces a user. */
    public Auth with(V2User user) {
        long without = bytes - bytesOf(users.get(user.name()));
        return new Auth(phase, users.plus(user.name(), user), roles, without + AuthFootprint.of(user));
    }

    /** Adds or replaces a role. */
    public Auth with(V2Role role) {
        long without = bytes - bytesOf(roles.get(role.name()));
        return new Auth(phase, users, roles.plus(role.name(), role), without + AuthFootprint.of(role));
    }

    Auth withoutUser(String name) {
        return new Auth(phase, users.minus(name), roles, bytes - bytesOf(users.get(name)));
    }

    Auth withoutRole(String name) {
        return new Auth(phase, users, roles.minus(name), bytes - bytesOf(roles.get(name)));
    }

    private static long bytesOf(@Nullable V2User user) {
        return user == null ? 0 : AuthFootprint.of(user);
    }

    private static long bytesOf(@Nullable V2Role role) {
        return role == null ? 0 : AuthFootprint.of(role);
    }

    /** Omits the password hashes. */
    @Override
    public String toString() {
        return "Auth[" + phase + ", users=" + users.keySet() + ", roles=" + roles.keySet() + "]";
    }
}
