package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import java.util.List;
import java.util.stream.Stream;

/** Describes permissions as text. The root role has every permission, although etcd lists none for it. */
final class PermissionTexts {

    private PermissionTexts() {}

    /** Describes the permission's access type and keys in one line. */
    static String describe(Permission permission, Texts texts) {
        return texts.get("accounts.may." + permission.access()) + ": " + describe(permission.keys(), texts);
    }

    static String access(Line line, Texts texts) {
        return isRoot(line)
                ? texts.get("accounts.may.everything")
                : texts.get(line.permission()
                        .map(one -> "accounts.may." + one.access())
                        .orElse("accounts.may.nothing"));
    }

    static String keys(Line line, Texts texts) {
        return isRoot(line)
                ? texts.get("accounts.keys.all")
                : line.permission().map(one -> describe(one.keys(), texts)).orElse("");
    }

    /** Returns one line for each permission that the user's roles grant. */
    static List<String> of(User user, Accounts accounts, Texts texts) {
        return user.roles().stream()
                .flatMap(role ->
                        ofRole(role, accounts, texts).map(what -> texts.get("accounts.granted.via", what, role)))
                .toList();
    }

    private static Stream<String> ofRole(String name, Accounts accounts, Texts texts) {
        if (name.equals(Role.ROOT)) {
            return Stream.of(texts.get("accounts.may.everything"));
        }
        return accounts.role(name)
                .map(role -> role.permissions().stream().map(one -> describe(one, texts)))
                .orElseGet(() -> Stream.of(texts.get("accounts.granted.unknown")));
    }

    private static boolean isRoot(Line line) {
        return line.role().name().equals(Role.ROOT);
    }

    private static String describe(Keys keys, Texts texts) {
        return switch (keys) {
            case Keys.Key(Bytes name) -> name.toString();
            case Keys.Prefix(Bytes start) when start.isEmpty() -> texts.get("accounts.keys.all");
            case Keys.Prefix(Bytes start) -> texts.get("accounts.keys.PREFIX.words", start);
            case Keys.Range(Bytes first, Bytes end) when end.isEmpty() -> texts.get("accounts.keys.from", first);
            case Keys.Range(Bytes first, Bytes end) -> texts.get("accounts.keys.RANGE.words", first, end);
        };
    }
}
