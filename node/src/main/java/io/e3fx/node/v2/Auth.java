package io.e3fx.node.v2;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Users and roles, and whether rights are checked. Immutable: a change gives a new value and the old one stays valid, so
 * readers need no lock.
 *
 * @param phase whether rights are checked
 * @param users by their names, in the order of UTF-8
 * @param roles likewise, without the built-in root
 * @param bytes what users and roles take in memory, counted alike on all members
 */
public record Auth(Phase phase, PSortedMap<String, V2User> users, PSortedMap<String, V2Role> roles, long bytes) {
    /** The users and roles of a new cluster. */
    public static final Auth UNTOUCHED = of(Phase.UNTOUCHED);

    /** How far auth has come. */
    public enum Phase {
        /** Nothing was ever written: the first write takes four indexes more, for etcd makes directories then. */
        UNTOUCHED,
        /** Everybody may do all. */
        DISABLED,
        /** Rights are checked. */
        ENABLED
    }

    /** Makes one without users and roles. */
    public static Auth of(Phase phase) {
        return new Auth(phase, TreePMap.empty(TextOrder.BY_UTF8_BYTES), TreePMap.empty(TextOrder.BY_UTF8_BYTES), 0);
    }

    /**
     * The result of a change.
     *
     * @param next from now on
     * @param indexesTaken how much the etcdIndex rises: by one for each write that etcd makes
     * @param outcome the answer to the caller
     */
    public record Transition(Auth next, int indexesTaken, AuthOutcome outcome) {}

    /** Makes a change, or refuses it. */
    public Transition apply(V2AuthChange change) {
        return V2AuthRules.apply(this, change);
    }

    public boolean isEnabled() {
        return phase == Phase.ENABLED;
    }

    /** The user; root with its role, whatever was revoked. */
    public Optional<V2User> user(String name) {
        return Optional.ofNullable(users.get(name)).map(V2User::withRootsRole);
    }

    /** The role; root is always there. */
    public Optional<V2Role> role(String name) {
        return name.equals(V2Role.ROOT.name()) ? Optional.of(V2Role.ROOT) : Optional.ofNullable(roles.get(name));
    }

    /** All users whose names do not begin with {@code _}: like keys, those are hidden (they exist for all else). */
    public Stream<V2User> listedUsers() {
        return users.values().stream().filter(user -> !isHidden(user.name())).map(V2User::withRootsRole);
    }

    /** All roles, root among them, but for those whose names begin with {@code _}. */
    public Stream<V2Role> listedRoles() {
        return roles.plus(V2Role.ROOT.name(), V2Role.ROOT).values().stream().filter(role -> !isHidden(role.name()));
    }

    private static boolean isHidden(String name) {
        return name.startsWith("_");
    }

    /** Whether a user may; roles that do not exist give nothing. Only meaningful while enabled. */
    public boolean allows(V2User user, AccessRequest access) {
        return user.roles().texts().stream()
                .flatMap(name -> role(name).stream())
                .anyMatch(role -> role.allows(access));
    }

    /** Whether a caller without a name may: the role guest allows it, whose patterns count whatever the depth. */
    public boolean allowsGuest(AccessRequest access) {
        return role(V2Role.GUEST.name())
                .filter(guest -> guest.allows(access.withoutDepth()))
                .isPresent();
    }

    Auth withPhase(Phase newPhase) {
        return new Auth(newPhase, users, roles, bytes);
    }

    /** With that user, in place of one of the same name. */
    public Auth with(V2User user) {
        long without = bytes - bytesOf(users.get(user.name()));
        return new Auth(phase, users.plus(user.name(), user), roles, without + AuthFootprint.of(user));
    }

    /** With that role, in place of one of the same name. */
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

    /** Names users and roles, but shows no hash. */
    @Override
    public String toString() {
        return "Auth[" + phase + ", users=" + users.keySet() + ", roles=" + roles.keySet() + "]";
    }
}
