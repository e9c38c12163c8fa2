package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.http.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** {@code auth}, {@code user} and {@code role}: users and their rights. */
final class V3AuthCommands {

    private static final Set<String> PERMISSIONS = Set.of("READ", "WRITE", "READWRITE");
    private static final String ROOT = "root";

    private V3AuthCommands() {}

    /** Also gives the user root its role, which there must be. */
    static void enable(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().words(0, "auth enable command does not accept any arguments");
        try {
            session.ask("auth/enable", JsonObject.EMPTY);
        } catch (RefusedException e) {
            if (!V3Session.problem(e).equals("etcdserver: root user does not have root role")) {
                throw e;
            }
            session.ask("auth/role/add", JsonObject.EMPTY.with("name", ROOT));
            session.ask("auth/user/grant", JsonObject.EMPTY.with("user", ROOT).with("role", ROOT));
            session.ask("auth/enable", JsonObject.EMPTY);
        }
        session.output().line("Authentication Enabled");
    }

    static void disable(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().words(0, "auth disable command does not accept any arguments");
        session.ask("auth/disable", JsonObject.EMPTY);
        session.output().line("Authentication Disabled");
    }

    static void addUser(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException {
        V3Arguments arguments = session.arguments();
        String name = arguments
                .words(1, "user add command requires user name as its argument")
                .getFirst();
        String password = arguments.text(V3Flag.NEW_USER_PASSWORD);
        JsonObject request = JsonObject.EMPTY;
        if (arguments.is(V3Flag.NO_PASSWORD)) {
            request = request.with("options", JsonObject.EMPTY.with("no_password", true));
        } else if (password.isEmpty()) {
            int colon = name.indexOf(':');
            if (colon == 0) {
                throw V3CommandException.arguments("empty user name is not allowed");
            }
            password = colon < 0 ? newPassword(name, session) : name.substring(colon + 1);
            name = colon < 0 ? name : name.substring(0, colon);
        }
        JsonObject answer =
                session.ask("auth/user/add", request.with("name", name).with("password", password));
        session.output().done(answer, "User " + name + " created");
    }

    static void changePassword(V3Session session)
            throws EtcdException, V3CommandException, IOException, InterruptedException {
        String name = session.arguments()
                .words(1, "user passwd command requires user name as its argument")
                .getFirst();
        JsonObject answer = session.ask(
                "auth/user/changepw", JsonObject.EMPTY.with("name", name).with("password", newPassword(name, session)));
        session.output().done(answer, "Password updated");
    }

    /** Asked for twice, or with {@code --interactive=false} the first word of standard input. */
    private static String newPassword(String name, V3Session session) throws V3CommandException, IOException {
        if (!session.arguments().isOr(V3Flag.INTERACTIVE, true)) {
            String line = new BufferedReader(
                            new InputStreamReader(session.console().in(), StandardCharsets.UTF_8))
                    .readLine();
            return line == null ? "" : line.strip().split("\\s", 2)[0];
        }
        String password = session.console().readPassword("Password of " + name + ": ");
        if (password.isEmpty()) {
            throw V3CommandException.arguments("empty password");
        }
        String again = session.console().readPassword("Type password of " + name + " again for confirmation: ");
        if (!again.equals(password)) {
            throw V3CommandException.arguments("given passwords are different");
        }
        return password;
    }

    static void deleteUser(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = name(session, "user delete command requires user name as its argument");
        JsonObject answer = session.ask("auth/user/delete", JsonObject.EMPTY.with("name", name));
        session.output().done(answer, "User " + name + " deleted");
    }

    static void getUser(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = name(session, "user get command requires user name as its argument");
        JsonObject answer = session.ask("auth/user/get", JsonObject.EMPTY.with("name", name));
        List<String> roles = answer.texts("roles");
        V3Output output = session.output();
        if (!session.arguments().is(V3Flag.DETAIL)) {
            String list = roles.isEmpty() ? "" : " " + String.join(" ", roles);
            output.doneWithoutFields(answer, "User: " + name + "\nRoles:" + list);
            return;
        }
        output.line("User: " + name);
        for (String role : roles) {
            output.line("");
            role(role, session);
        }
    }

    static void listUsers(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().words(0, "user list command requires no arguments");
        JsonObject answer = session.ask("auth/user/list", JsonObject.EMPTY);
        switch (session.output().format()) {
            case SIMPLE -> answer.texts("users").forEach(session.output()::line);
            case JSON -> session.output().json(answer);
            case FIELDS, TABLE -> throw session.output().unsupported();
        }
    }

    static void grantRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words =
                session.arguments().words(2, "user grant command requires user name and role name as its argument");
        JsonObject answer = session.ask(
                "auth/user/grant", JsonObject.EMPTY.with("user", words.get(0)).with("role", words.get(1)));
        session.output().done(answer, "Role " + words.get(1) + " is granted to user " + words.get(0));
    }

    static void revokeRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words =
                session.arguments().words(2, "user revoke-role requires user name and role name as its argument");
        JsonObject answer = session.ask(
                "auth/user/revoke", JsonObject.EMPTY.with("name", words.get(0)).with("role", words.get(1)));
        session.output().done(answer, "Role " + words.get(1) + " is revoked from user " + words.get(0));
    }

    static void addRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = name(session, "role add command requires role name as its argument");
        JsonObject answer = session.ask("auth/role/add", JsonObject.EMPTY.with("name", name));
        session.output().done(answer, "Role " + name + " created");
    }

    static void deleteRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String name = name(session, "role delete command requires role name as its argument");
        JsonObject answer = session.ask("auth/role/delete", JsonObject.EMPTY.with("role", name));
        session.output().done(answer, "Role " + name + " deleted");
    }

    static void listRoles(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().words(0, "role list command requires no arguments");
        JsonObject answer = session.ask("auth/role/list", JsonObject.EMPTY);
        List<String> roles = answer.texts("roles");
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> roles.forEach(output::line);
            case FIELDS -> {
                output.header(answer);
                StringBuilder names = new StringBuilder("\"Roles\" :");
                roles.forEach(role -> names.append(' ').append(GoStrings.quoted(JsonObject.utf8(role))));
                output.line(names.toString());
            }
            case JSON -> output.json(answer);
            case TABLE -> throw output.unsupported();
        }
    }

    static void getRole(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        role(name(session, "role get command requires role name as its argument"), session);
    }

    private static void role(String name, V3Session session)
            throws EtcdException, V3CommandException, InterruptedException {
        JsonObject answer = session.ask("auth/role/get", JsonObject.EMPTY.with("role", name));
        List<JsonObject> permissions = answer.objects("perm");
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> {
                output.line("Role " + name);
                output.line("KV Read:");
                ranges(permissions, "WRITE", output);
                output.line("KV Write:");
                ranges(permissions, "READ", output);
            }
            case FIELDS -> {
                output.header(answer);
                for (JsonObject permission : permissions) {
                    output.field("PermType", " " + type(permission));
                    output.field("Key", GoStrings.quoted(permission.bytes("key")));
                    output.field("RangeEnd", GoStrings.quoted(permission.bytes("range_end")));
                }
            }
            case JSON -> output.json(answer);
            case TABLE -> throw output.unsupported();
        }
    }

    /** The ranges of all permissions but those of one type. */
    private static void ranges(List<JsonObject> permissions, String butOf, V3Output output) {
        permissions.stream()
                .filter(permission -> !type(permission).equals(butOf))
                .map(V3AuthCommands::range)
                .forEach(range -> output.line("\t" + range));
    }

    private static String type(JsonObject permission) {
        String type = permission.text("permType");
        return type.isEmpty() ? "READ" : type;
    }

    private static String range(JsonObject permission) {
        byte[] key = permission.bytes("key");
        byte[] end = permission.bytes("range_end");
        if (end.length == 0) {
            return text(key);
        }
        boolean isPrefix = Arrays.equals(end, V3Arguments.prefixEnd(key));
        return range(text(key), end) + (isPrefix ? " (prefix " + text(key) + ")" : "");
    }

    private static String range(String key, byte[] end) {
        boolean isOpen = Arrays.equals(end, new byte[1]);
        return "[" + key + ", " + (isOpen ? "<open ended>" : text(end) + ")");
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    static void grantPermission(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words = session.arguments().words();
        if (words.size() < 3) {
            throw V3CommandException.arguments(
                    "role grant command requires role name, permission type, and key [endkey] as its argument");
        }
        String type = words.get(1).toUpperCase(Locale.ROOT);
        if (!PERMISSIONS.contains(type)) {
            throw V3CommandException.arguments("invalid permission type: " + words.get(1));
        }
        JsonObject permission =
                session.arguments().range(words.subList(2, words.size())).with("permType", type);
        JsonObject answer = session.ask(
                "auth/role/grant",
                JsonObject.EMPTY.with("name", words.getFirst()).with("perm", permission));
        session.output().done(answer, "Role " + words.getFirst() + " updated");
    }

    static void revokePermission(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words = session.arguments().words();
        if (words.size() < 2) {
            throw V3CommandException.arguments(
                    "role revoke-permission command requires role name and key [endkey] as its argument");
        }
        JsonObject range = session.arguments().range(words.subList(1, words.size()));
        JsonObject answer = session.ask("auth/role/revoke", range.with("role", words.getFirst()));
        byte[] end = range.bytes("range_end");
        String what = end.length == 0 ? "key " + words.get(1) : "range " + range(words.get(1), end);
        session.output().done(answer, "Permission of " + what + " is revoked from role " + words.getFirst());
    }

    private static String name(V3Session session, String problem) throws V3CommandException {
        return session.arguments().words(1, problem).getFirst();
    }
}
