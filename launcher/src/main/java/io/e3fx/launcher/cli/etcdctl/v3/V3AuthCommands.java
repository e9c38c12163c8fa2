package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Role;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.v3.V3AccountAccess;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.messages.AuthDisableRequest;
import io.e3fx.messages.AuthEnableRequest;
import io.e3fx.messages.AuthEnableResponse;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleDeleteRequest;
import io.e3fx.messages.AuthRoleGetRequest;
import io.e3fx.messages.AuthRoleGetResponse;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.AuthRoleListRequest;
import io.e3fx.messages.AuthRoleListResponse;
import io.e3fx.messages.AuthRoleRevokePermissionRequest;
import io.e3fx.messages.AuthStatusRequest;
import io.e3fx.messages.AuthStatusResponse;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserChangePasswordRequest;
import io.e3fx.messages.AuthUserDeleteRequest;
import io.e3fx.messages.AuthUserGetRequest;
import io.e3fx.messages.AuthUserGetResponse;
import io.e3fx.messages.AuthUserGrantRoleRequest;
import io.e3fx.messages.AuthUserListRequest;
import io.e3fx.messages.AuthUserListResponse;
import io.e3fx.messages.AuthUserRevokeRoleRequest;
import io.e3fx.messages.Permission;
import io.e3fx.messages.UserAddOptions;
import io.e3fx.text.GoFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The {@code auth}, {@code user} and {@code role} commands. */
final class V3AuthCommands {

    private static final Set<String> PERMISSIONS = Set.of("READ", "WRITE", "READWRITE");
    private static final String ROOT = "root";

    private V3AuthCommands() {}

    /**
     * Enables auth. If that fails because the root user lacks the root role, creates and grants the role and tries
     * again.
     */
    static void enable(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().positionals(0, "auth enable command does not accept any arguments");
        try {
            session.send(V3Method.ENABLE_AUTH, AuthEnableRequest.newBuilder());
        } catch (RejectedException e) {
            if (!e.is(FailureCause.NO_ROOT_ROLE)) {
                throw e;
            }
            session.send(V3Method.ADD_ROLE, AuthRoleAddRequest.newBuilder().setName(ROOT));
            session.send(
                    V3Method.GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT));
            session.send(V3Method.ENABLE_AUTH, AuthEnableRequest.newBuilder());
        }
        session.output().line("Authentication Enabled");
        warnings(session, V3Method.ENABLE_AUTH, AuthEnableRequest.newBuilder()).afterEnable();
        session.openKeyspaceWarning().ifPresent(session.console().err()::println);
    }

    static void disable(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().positionals(0, "auth disable command does not accept any arguments");
        session.send(V3Method.DISABLE_AUTH, AuthDisableRequest.newBuilder());
        session.output().line("Authentication Disabled");
    }

    static void status(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().positionals(0, "auth status command does not accept any arguments");
        AuthStatusResponse response = session.send(V3Method.AUTH_STATUS, AuthStatusRequest.newBuilder());
        session.output()
                .printResultWithoutFields(
                        response,
                        "Authentication Status: %s\nAuthRevision: %s"
                                .formatted(response.getEnabled(), response.getAuthRevision()));
    }

    static void addUser(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException {
        V3Arguments arguments = session.arguments();
        String name = arguments.positional("user add command requires user name as its argument");
        String password = arguments.text(V3Flag.NEW_USER_PASSWORD);
        AuthUserAddRequest.Builder request = AuthUserAddRequest.newBuilder();
        if (arguments.isEnabled(V3Flag.NO_PASSWORD)) {
            request.setOptions(UserAddOptions.newBuilder().setNoPassword(true));
        } else if (password.isEmpty()) {
            int colon = name.indexOf(':');
            if (colon == 0) {
                throw V3CommandException.badArguments("empty user name is not allowed");
            }
            password = colon < 0 ? newPassword(name, session) : name.substring(colon + 1);
            name = colon < 0 ? name : name.substring(0, colon);
        }
        Message response = session.send(V3Method.ADD_USER, request.setName(name).setPassword(password));
        session.output().printResult(response, "User " + name + " created");
    }

    static void changePassword(V3Session session)
            throws EtcdException, V3CommandException, IOException, InterruptedException {
        String name = session.arguments().positional("user passwd command requires user name as its argument");
        var request = AuthUserChangePasswordRequest.newBuilder().setName(name).setPassword(newPassword(name, session));
        session.output().printResult(session.send(V3Method.CHANGE_PASSWORD, request), "Password updated");
        warnings(session, V3Method.CHANGE_PASSWORD, request).afterPasswordChange(name, request.getPassword());
    }

    /** Prompts for the password twice. With {@code --interactive=false}, reads the first word of standard input. */
    private static String newPassword(String name, V3Session session) throws V3CommandException, IOException {
        if (!session.arguments().isEnabledOrDefault(V3Flag.INTERACTIVE, true)) {
            String line = new BufferedReader(
                            new InputStreamReader(session.console().in(), StandardCharsets.UTF_8))
                    .readLine();
            return line == null ? "" : Console.requireDecoded(line.strip().split("\\s", 2)[0]);
        }
        String password = session.console().readPassword("Password of " + name + ": ");
        if (password.isEmpty()) {
            throw V3CommandException.badArguments("empty password");
        }
        String again = session.console().readPassword("Type password of " + name + " again for confirmation: ");
        if (!again.equals(password)) {
            throw V3CommandException.badArguments("given passwords are different");
        }
        return Console.requireDecoded(password);
    }

    static void deleteUser(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = session.arguments().positional("user delete command requires user name as its argument");
        Message response = session.send(
                V3Method.DELETE_USER, AuthUserDeleteRequest.newBuilder().setName(name));
        session.output().printResult(response, "User " + name + " deleted");
    }

    static void getUser(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = session.arguments().positional("user get command requires user name as its argument");
        AuthUserGetResponse response =
                session.send(V3Method.USER, AuthUserGetRequest.newBuilder().setName(name));
        List<String> roles = response.getRolesList();
        V3Output output = session.output();
        if (!session.arguments().isEnabled(V3Flag.DETAIL)) {
            String list = roles.isEmpty() ? "" : " " + String.join(" ", roles);
            output.printResultWithoutFields(response, "User: " + name + "\nRoles:" + list);
            return;
        }
        output.line("User: " + name);
        var details = session.sendAll(
                V3Method.ROLE,
                roles.stream()
                        .map(role ->
                                AuthRoleGetRequest.newBuilder().setRole(role).build())
                        .toList());
        for (int i = 0; i < roles.size(); i++) {
            output.line("");
            printRole(roles.get(i), details.get(i).call(), session);
        }
    }

    static void listUsers(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().positionals(0, "user list command requires no arguments");
        AuthUserListResponse response = session.send(V3Method.USERS, AuthUserListRequest.newBuilder());
        switch (session.output().format()) {
            case SIMPLE -> response.getUsersList().forEach(session.output()::line);
            case JSON -> session.output().json(response);
            case FIELDS, TABLE -> throw session.output().unsupported();
        }
    }

    static void grantRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words = session.arguments()
                .positionals(2, "user grant command requires user name and role name as its argument");
        Message response = session.send(
                V3Method.GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder().setUser(words.get(0)).setRole(words.get(1)));
        session.output().printResult(response, "Role " + words.get(1) + " is granted to user " + words.get(0));
    }

    static void revokeRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words =
                session.arguments().positionals(2, "user revoke-role requires user name and role name as its argument");
        Message response = session.send(
                V3Method.REVOKE_ROLE,
                AuthUserRevokeRoleRequest.newBuilder().setName(words.get(0)).setRole(words.get(1)));
        session.output().printResult(response, "Role " + words.get(1) + " is revoked from user " + words.get(0));
    }

    static void addRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = session.arguments().positional("role add command requires role name as its argument");
        Message response =
                session.send(V3Method.ADD_ROLE, AuthRoleAddRequest.newBuilder().setName(name));
        session.output().printResult(response, "Role " + name + " created");
    }

    static void deleteRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = session.arguments().positional("role delete command requires role name as its argument");
        Message response = session.send(
                V3Method.DELETE_ROLE, AuthRoleDeleteRequest.newBuilder().setRole(name));
        session.output().printResult(response, "Role " + name + " deleted");
    }

    static void listRoles(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().positionals(0, "role list command requires no arguments");
        AuthRoleListResponse response = session.send(V3Method.ROLES, AuthRoleListRequest.newBuilder());
        List<String> roles = response.getRolesList();
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> roles.forEach(output::line);
            case FIELDS -> {
                output.header(response.getHeader());
                StringBuilder names = new StringBuilder("\"Roles\" :");
                roles.forEach(role -> names.append(' ').append(GoFormat.quoted(role)));
                output.line(names.toString());
            }
            case JSON -> output.json(response);
            case TABLE -> throw output.unsupported();
        }
    }

    static void getRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = session.arguments().positional("role get command requires role name as its argument");
        printRole(
                name,
                session.send(V3Method.ROLE, AuthRoleGetRequest.newBuilder().setRole(name)),
                session);
    }

    private static void printRole(String name, AuthRoleGetResponse response, V3Session session)
            throws V3CommandException {
        List<Permission> permissions = response.getPermList();
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> {
                output.line("Role " + name);
                output.line("KV Read:");
                printRanges(permissions, Permission.Type.WRITE, output);
                output.line("KV Write:");
                printRanges(permissions, Permission.Type.READ, output);
            }
            case FIELDS -> {
                output.header(response.getHeader());
                for (Permission permission : permissions) {
                    output.field("PermType", " " + permission.getPermType());
                    output.bytesField("Key", permission.getKey());
                    output.bytesField("RangeEnd", permission.getRangeEnd());
                }
            }
            case JSON -> output.json(response);
            case TABLE -> throw output.unsupported();
        }
    }

    /** Prints the ranges of all permissions except those of the given type. */
    private static void printRanges(List<Permission> permissions, Permission.Type excluded, V3Output output) {
        permissions.stream()
                .filter(permission -> permission.getPermType() != excluded)
                .map(V3AuthCommands::range)
                .forEach(range -> output.line(text("\t").concat(range)));
    }

    private static ByteString range(Permission permission) {
        ByteString key = permission.getKey();
        ByteString end = permission.getRangeEnd();
        if (end.isEmpty()) {
            return key;
        }
        boolean isPrefix = end.equals(ByteRange.withPrefix(key).rangeEnd());
        return range(key, end).concat(isPrefix ? text(" (prefix ").concat(key).concat(text(")")) : ByteString.EMPTY);
    }

    private static ByteString range(ByteString key, ByteString end) {
        return text("[")
                .concat(key)
                .concat(text(", "))
                .concat(end.equals(V3Arguments.ZERO_BYTE) ? text("<open ended>") : end.concat(text(")")));
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static void grantPermission(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words = session.arguments().positionals();
        if (words.size() < 3) {
            throw V3CommandException.badArguments(
                    "role grant command requires role name, permission type, and key [endkey] as its argument");
        }
        String type = words.get(1).toUpperCase(Locale.ROOT);
        if (!PERMISSIONS.contains(type)) {
            throw V3CommandException.badArguments("invalid permission type: " + words.get(1));
        }
        V3Arguments.Range range = session.arguments().range(words.subList(2, words.size()));
        Permission.Builder permission = Permission.newBuilder()
                .setPermType(Permission.Type.valueOf(type))
                .setKey(range.key())
                .setRangeEnd(range.end());
        String role = words.getFirst();
        var request = AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(permission);
        V3AuthWarnings warnings = warnings(session, V3Method.GRANT_PERMISSION, request);
        AuthRoleGetResponse held = entries(warnings.calls(), role);
        Role before = Role.ofEntries(
                role,
                held.getPermList().stream().map(V3AccountAccess::permission).toList());
        List<AccountChange> changes = before.grant(V3AccountAccess.permission(request.getPerm()));
        Message response;
        if (changes.isEmpty()) {
            response =
                    AuthEnableResponse.newBuilder().setHeader(held.getHeader()).build();
        } else if (changes.getFirst() instanceof AccountChange.RevokePermission) {
            response = revokeAndGrant(session, request, warnings);
        } else {
            response = session.send(V3Method.GRANT_PERMISSION, request);
        }
        session.output().printResult(response, "Role " + role + " updated");
        warnings.afterGrant(before, request.getPerm());
    }

    private static AuthRoleGetResponse entries(V3Calls calls, String role) throws EtcdException, InterruptedException {
        try {
            return calls.call(
                            V3Method.ROLE,
                            AuthRoleGetRequest.newBuilder().setRole(role).build())
                    .value();
        } catch (RejectedException _) {
            // The grant itself reports a missing role or a denial.
            return AuthRoleGetResponse.getDefaultInstance();
        }
    }

    private static Message revokeAndGrant(
            V3Session session, AuthRoleGrantPermissionRequest.Builder grant, V3AuthWarnings warnings)
            throws EtcdException, V3CommandException, InterruptedException {
        boolean isRevoked = false;
        try {
            var _ = session.send(
                    V3Method.REVOKE_PERMISSION,
                    AuthRoleRevokePermissionRequest.newBuilder()
                            .setRole(grant.getName())
                            .setKey(grant.getPerm().getKey())
                            .setRangeEnd(grant.getPerm().getRangeEnd()));
            isRevoked = true;
            return session.send(V3Method.GRANT_PERMISSION, grant);
        } catch (EtcdException | InterruptedException failure) {
            if (isRevoked || !(failure instanceof RejectedException)) {
                warnings.afterFailedReplacement(grant.getName());
            }
            throw failure;
        }
    }

    static void revokePermission(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words = session.arguments().positionals();
        if (words.size() < 2) {
            throw V3CommandException.badArguments(
                    "role revoke-permission command requires role name and key [endkey] as its argument");
        }
        V3Arguments.Range range = session.arguments().range(words.subList(1, words.size()));
        Message response = session.send(
                V3Method.REVOKE_PERMISSION,
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(words.getFirst())
                        .setKey(range.key())
                        .setRangeEnd(range.end()));
        // An empty key is sent as a zero byte, but printed as it was typed.
        ByteString start = words.get(1).isEmpty() ? ByteString.EMPTY : range.key();
        String what = range.end().isEmpty()
                ? "key " + words.get(1)
                : "range " + range(start, range.end()).toStringUtf8();
        session.output().printResult(response, "Permission of " + what + " is revoked from role " + words.getFirst());
    }

    private static V3AuthWarnings warnings(V3Session session, V3Method<?> method, Message.Builder change)
            throws EtcdException, V3CommandException, InterruptedException {
        return new V3AuthWarnings(session.callsFor(method, change), session.console());
    }
}
