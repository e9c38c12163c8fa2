package io.e3fx.node.v3;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.pcollections.TreePMap;

/**
 * The v3 users, roles and permissions. Immutable.
 *
 * @param revision the auth revision, which starts at 1, increases with each change except enabling auth, and is
 *     unrelated to the key revision
 * @param users by name
 * @param roles by name
 */
public record AuthStore(
        boolean isEnabled, long revision, TreePMap<String, V3User> users, TreePMap<String, V3Role> roles) {
    /** The state of a new cluster, with auth disabled. */
    public static final AuthStore EMPTY = new AuthStore(false, 1, TreePMap.empty(), TreePMap.empty());

    /** The result of a command: the resulting store, and the error if it was rejected. */
    public record Transition(AuthStore next, Optional<V3Rejection> rejection) {}

    public Optional<V3User> user(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /**
     * Returns the role with this name, if it is defined. Users can be granted the root role without it being defined.
     */
    public Optional<V3Role> role(String name) {
        return Optional.ofNullable(roles.get(name));
    }

    AuthStore enabled() {
        return new AuthStore(true, revision, users, roles);
    }

    AuthStore disabled() {
        return new AuthStore(false, revision + 1, users, roles);
    }

    AuthStore with(V3User user) {
        return new AuthStore(isEnabled, revision + 1, users.plus(user.name(), user), roles);
    }

    AuthStore withoutUser(String name) {
        return new AuthStore(isEnabled, revision + 1, users.minus(name), roles);
    }

    AuthStore with(V3Role role) {
        return new AuthStore(isEnabled, revision + 1, users, roles.plus(role.name(), role));
    }

    /** Deletes a role and revokes it from all users. */
    AuthStore withoutRole(String name) {
        TreePMap<String, V3User> left = users;
        for (V3User user : users.values()) {
            if (user.roles().contains(name)) {
                left = left.plus(user.name(), user.withRoles(user.roles().minus(name)));
            }
        }
        return new AuthStore(isEnabled, revision + 1, left, roles.minus(name));
    }

    /** Applies an auth change if {@code caller} is authorized. */
    public Transition apply(V3AuthChange command, Caller caller) {
        Optional<V3Rejection> rejection = command instanceof V3AuthChange.Login
                ? Optional.empty() // A caller that is logging in has no token yet.
                : rejection(caller, new RequiredPermission.Root(), V3Leases.NONE);
        return rejection.isPresent() ? new Transition(this, rejection) : V3AuthRules.apply(this, command);
    }

    /**
     * Returns an error if {@code caller} may not make the request, and empty otherwise.
     *
     * @param leases the current leases, because access to a lease depends on the keys attached to it
     */
    public Optional<V3Rejection> rejection(Caller caller, V3Request<?> request, V3Leases leases) {
        return isEnabled ? rejection(caller, RequiredPermission.of(request), leases) : Optional.empty();
    }

    /** Returns an error if {@code caller} lacks the required permission, and empty otherwise. */
    public Optional<V3Rejection> rejection(Caller caller, RequiredPermission required, V3Leases leases) {
        if (!isEnabled) {
            return Optional.empty();
        }
        return switch (caller) {
            case Caller.Member() -> Optional.empty();
            case Caller.Anonymous() -> Optional.of(V3Rejection.USER_EMPTY);
            case Caller.User(var name, long authRevision) ->
                user(name)
                        .map(user -> rejection(user, authRevision, required, leases))
                        .orElse(Optional.of(V3Rejection.PERMISSION_DENIED));
        };
    }

    private Optional<V3Rejection> rejection(
            V3User user, long authRevision, RequiredPermission required, V3Leases leases) {
        // As in etcd, reject an outdated auth revision only for key requests. Every auth change increases the revision,
        // so applying this check to auth changes would make concurrent ones fail.
        if (authRevision < revision && isAboutKeys(required)) {
            return Optional.of(V3Rejection.AUTH_REVISION_OLD);
        }
        return user.hasRootRole() || has(user, required, leases)
                ? Optional.empty()
                : Optional.of(V3Rejection.PERMISSION_DENIED);
    }

    private static boolean isAboutKeys(RequiredPermission required) {
        return switch (required) {
            case RequiredPermission.Keys _,
                    RequiredPermission.LeaseKeys _,
                    RequiredPermission.EveryLease _,
                    RequiredPermission.All _ -> true;
            case RequiredPermission.AnyUser _,
                    RequiredPermission.Root _,
                    RequiredPermission.SameUser _,
                    RequiredPermission.HasRole _ -> false;
        };
    }

    private boolean has(V3User user, RequiredPermission required, V3Leases leases) {
        return switch (required) {
            case RequiredPermission.AnyUser() -> true;
            case RequiredPermission.Root() -> false;
            case RequiredPermission.SameUser(var name) -> user.name().equals(name);
            case RequiredPermission.HasRole(var role) -> user.roles().contains(role);
            case RequiredPermission.Keys(var type, var keys) -> isGranted(user, type, keys::isCoveredBy);
            case RequiredPermission.LeaseKeys(var type, long id) -> {
                V3Lease lease = leases.byId().get(id);
                yield lease == null
                        || isGranted(
                                user,
                                type,
                                granted -> lease.keys().stream()
                                        .map(KeyRange::of)
                                        .allMatch(key -> key.isCoveredBy(granted)));
            }
            case RequiredPermission.EveryLease() ->
                leases.byId().keySet().stream()
                        .allMatch(
                                id -> has(user, new RequiredPermission.LeaseKeys(V3Permission.Type.READ, id), leases));
            case RequiredPermission.All(var needs) -> needs.stream().allMatch(each -> has(user, each, leases));
        };
    }

    /**
     * Tests the user's permitted key ranges with {@code isEnough}. READ tests the readable ranges, and WRITE tests the
     * writable ones. READWRITE requires both tests to pass.
     */
    private boolean isGranted(V3User user, V3Permission.Type type, Predicate<List<KeyRange>> isEnough) {
        return switch (type) {
            case READ, WRITE -> isEnough.test(granted(user, type));
            case READWRITE ->
                isEnough.test(granted(user, V3Permission.Type.READ))
                        && isEnough.test(granted(user, V3Permission.Type.WRITE));
        };
    }

    private List<KeyRange> granted(V3User user, V3Permission.Type type) {
        return user.roles().stream()
                .map(roles::get)
                .filter(Objects::nonNull)
                .flatMap(role -> role.permissions().entrySet().stream())
                .filter(permission -> permission.getValue().includes(type))
                .map(permission -> permission.getKey())
                .sorted()
                .toList();
    }
}
