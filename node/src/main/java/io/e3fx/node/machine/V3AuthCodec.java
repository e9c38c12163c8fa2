package io.e3fx.node.machine;

import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Role;
import io.e3fx.node.v3.V3User;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Encodes v3 auth data. Snapshots contain users and roles; batches contain auth changes and callers. Once released, a
 * type tag must never change its meaning.
 */
final class V3AuthCodec {
    private static final int ANONYMOUS = 0;
    private static final int USER = 1;
    private static final int MEMBER = 2;

    private static final int ENABLE = 1;
    private static final int DISABLE = 2;
    private static final int ADD_USER = 3;
    private static final int DELETE_USER = 4;
    private static final int CHANGE_PASSWORD = 5;
    private static final int GRANT_ROLE = 6;
    private static final int REVOKE_ROLE = 7;
    private static final int ADD_ROLE = 8;
    private static final int DELETE_ROLE = 9;
    private static final int GRANT_PERMISSION = 10;
    private static final int REVOKE_PERMISSION = 11;
    private static final int LOGIN = 12;

    private V3AuthCodec() {}

    static void write(Encoder out, Caller caller) throws IOException {
        switch (caller) {
            case Caller.Anonymous() -> out.tag(ANONYMOUS);
            case Caller.User(var name, long authRevision) -> {
                out.tag(USER);
                out.text(name);
                out.number(authRevision);
            }
            case Caller.Member() -> out.tag(MEMBER);
        }
    }

    static Caller readCaller(Decoder in) throws IOException {
        int tag = in.tag();
        return switch (tag) {
            case ANONYMOUS -> new Caller.Anonymous();
            case USER -> new Caller.User(in.text(), in.number());
            case MEMBER -> new Caller.Member();
            default -> throw new CorruptDataException("unknown caller type: " + tag);
        };
    }

    static void write(Encoder out, V3AuthChange command) throws IOException {
        switch (command) {
            case V3AuthChange.Enable() -> out.tag(ENABLE);
            case V3AuthChange.Disable() -> out.tag(DISABLE);
            case V3AuthChange.AddUser(var name, var password) -> {
                write(out, ADD_USER, name);
                write(out, password);
            }
            case V3AuthChange.DeleteUser(var name) -> write(out, DELETE_USER, name);
            case V3AuthChange.ChangePassword(var user, var password) ->
                write(out, CHANGE_PASSWORD, user, password.text());
            case V3AuthChange.GrantRole(var user, var role) -> write(out, GRANT_ROLE, user, role);
            case V3AuthChange.RevokeRole(var user, var role) -> write(out, REVOKE_ROLE, user, role);
            case V3AuthChange.AddRole(var name) -> write(out, ADD_ROLE, name);
            case V3AuthChange.DeleteRole(var name) -> write(out, DELETE_ROLE, name);
            case V3AuthChange.GrantPermission(var role, var permission) -> {
                write(out, GRANT_PERMISSION, role);
                write(out, permission.type(), permission.keys());
            }
            case V3AuthChange.RevokePermission(var role, var keys) -> {
                write(out, REVOKE_PERMISSION, role);
                V3RequestCodec.write(out, keys);
            }
            case V3AuthChange.Login(var user, var password, var token) ->
                write(out, LOGIN, user, password.text(), token);
        }
    }

    private static void write(Encoder out, int tag, String... texts) throws IOException {
        out.tag(tag);
        for (String text : texts) {
            out.text(text);
        }
    }

    static V3AuthChange readCommand(Decoder in) throws IOException {
        int tag = in.tag();
        return switch (tag) {
            case ENABLE -> new V3AuthChange.Enable();
            case DISABLE -> new V3AuthChange.Disable();
            case ADD_USER -> new V3AuthChange.AddUser(in.text(), readPassword(in));
            case DELETE_USER -> new V3AuthChange.DeleteUser(in.text());
            case CHANGE_PASSWORD -> new V3AuthChange.ChangePassword(in.text(), new V3PasswordHash(in.text()));
            case GRANT_ROLE -> new V3AuthChange.GrantRole(in.text(), in.text());
            case REVOKE_ROLE -> new V3AuthChange.RevokeRole(in.text(), in.text());
            case ADD_ROLE -> new V3AuthChange.AddRole(in.text());
            case DELETE_ROLE -> new V3AuthChange.DeleteRole(in.text());
            case GRANT_PERMISSION ->
                new V3AuthChange.GrantPermission(
                        in.text(), new V3Permission(in.constant(V3Permission.Type.class), V3RequestCodec.readKeys(in)));
            case REVOKE_PERMISSION -> new V3AuthChange.RevokePermission(in.text(), V3RequestCodec.readKeys(in));
            case LOGIN -> new V3AuthChange.Login(in.text(), new V3PasswordHash(in.text()), in.text());
            default -> throw new CorruptDataException("unknown auth command: " + tag);
        };
    }

    static void write(Encoder out, AuthStore auth) throws IOException {
        out.flag(auth.isEnabled());
        out.number(auth.revision());
        out.number(auth.users().size());
        for (V3User user : auth.users().values()) {
            out.text(user.name());
            write(out, user.password());
            out.number(user.roles().size());
            for (String role : user.roles()) {
                out.text(role);
            }
        }
        out.number(auth.roles().size());
        for (V3Role role : auth.roles().values()) {
            out.text(role.name());
            out.number(role.permissions().size());
            for (Map.Entry<KeyRange, V3Permission.Type> each :
                    role.permissions().entrySet()) {
                write(out, each.getValue(), each.getKey());
            }
        }
    }

    static AuthStore read(Decoder in) throws IOException {
        boolean isEnabled = in.flag();
        long revision = in.number();
        TreePMap<String, V3User> users = TreePMap.empty();
        int userCount = in.count();
        for (int i = 0; i < userCount; i++) {
            String name = in.text();
            users = users.plus(name, new V3User(name, readPassword(in), readRoleNames(in)));
        }
        TreePMap<String, V3Role> roles = TreePMap.empty();
        int roleCount = in.count();
        for (int i = 0; i < roleCount; i++) {
            String name = in.text();
            roles = roles.plus(name, new V3Role(name, readPermissions(in)));
        }
        return new AuthStore(isEnabled, revision, users, roles);
    }

    private static TreePSet<String> readRoleNames(Decoder in) throws IOException {
        TreePSet<String> names = TreePSet.empty();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            names = names.plus(in.text());
        }
        return names;
    }

    private static TreePMap<KeyRange, V3Permission.Type> readPermissions(Decoder in) throws IOException {
        TreePMap<KeyRange, V3Permission.Type> permissions = TreePMap.empty();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            V3Permission.Type type = in.constant(V3Permission.Type.class);
            permissions = permissions.plus(V3RequestCodec.readKeys(in), type);
        }
        return permissions;
    }

    private static void write(Encoder out, V3Permission.Type type, KeyRange keys) throws IOException {
        out.constant(type);
        V3RequestCodec.write(out, keys);
    }

    private static void write(Encoder out, Optional<V3PasswordHash> password) throws IOException {
        out.flag(password.isPresent());
        if (password.isPresent()) {
            out.text(password.get().text());
        }
    }

    private static Optional<V3PasswordHash> readPassword(Decoder in) throws IOException {
        return in.flag() ? Optional.of(new V3PasswordHash(in.text())) : Optional.empty();
    }
}
