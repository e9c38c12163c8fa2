package io.e3fx.app.session;

import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An in-memory {@link AccountAccess} for a caller with all permissions. Thread-safe. */
public final class FakeAccounts implements AccountAccess {

    private static final Endpoint ENDPOINT =
            Endpoint.parseList("http://127.0.0.1:1").getFirst();

    private final Map<String, TreeSet<String>> users = new TreeMap<>();
    private final Map<String, List<Permission>> roles = new TreeMap<>();
    private boolean isOn;

    /** Returns these accounts as a session of the given user sees them. */
    public ClusterAccounts accounts(String user) {
        return new ClusterAccounts(this, this, Optional.of(user).filter(name -> !name.isEmpty()));
    }

    @Override
    public synchronized Accounts read() {
        return new Accounts(
                isOn,
                Accounts.Scope.ALL,
                users.entrySet().stream()
                        .map(user -> new User(user.getKey(), List.copyOf(user.getValue())))
                        .toList(),
                roles.entrySet().stream()
                        .map(role -> new Role(role.getKey(), role.getValue()))
                        .toList());
    }

    @Override
    public synchronized void apply(AccountChange change) throws RejectedException {
        switch (change) {
            case AccountChange.Enable() -> {
                if (!users.getOrDefault(Role.ROOT, new TreeSet<>()).contains(Role.ROOT)) {
                    throw rejection("root user does not have root role");
                }
                isOn = true;
            }
            case AccountChange.Disable() -> isOn = false;
            case AccountChange.AddUser(var user) -> {
                if (users.putIfAbsent(user.user(), new TreeSet<>()) != null) {
                    throw rejection("user name already exists");
                }
            }
            case AccountChange.SetPassword(var user) -> of(user.user());
            case AccountChange.RemoveUser(String name) -> users.remove(name);
            case AccountChange.GrantRole(String user, String role) -> of(user).add(role);
            case AccountChange.RevokeRole(String user, String role) -> of(user).remove(role);
            case AccountChange.AddRole(String name) -> {
                if (roles.putIfAbsent(name, List.of()) != null) {
                    throw rejection("role name already exists");
                }
            }
            case AccountChange.RemoveRole(String name) -> {
                roles.remove(name);
                users.values().forEach(granted -> granted.remove(name));
            }
            case AccountChange.GrantPermission(String role, Permission permission) ->
                roles.put(
                        role,
                        Stream.concat(others(role, permission), Stream.of(permission))
                                .toList());
            case AccountChange.RevokePermission(String role, Permission permission) ->
                roles.put(role, others(role, permission).toList());
        }
    }

    private Stream<Permission> others(String role, Permission permission) {
        return roles.get(role).stream().filter(one -> !one.keys().equals(permission.keys()));
    }

    private TreeSet<String> of(String user) throws RejectedException {
        TreeSet<String> granted = users.get(user);
        if (granted == null) {
            throw rejection("user name not found");
        }
        return granted;
    }

    private static RejectedException rejection(String message) {
        return new RejectedException(EtcdError.of(Reason.REJECTED, 400, message), ENDPOINT);
    }
}
