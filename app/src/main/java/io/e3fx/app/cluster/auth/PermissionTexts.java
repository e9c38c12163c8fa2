package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Keys;

/** Describes permissions as text. The root role has every permission, although etcd lists none for it. */
final class PermissionTexts {

    private PermissionTexts() {}

    /** Describes the permission's access type and keys in one line. */
    static String describe(Permission permission, Texts texts) {
        return texts.get("accounts.may." + permission.access()) + ": " + describe(permission.keys(), texts);
    }

    /** Like {@link #describe}, as a part of a sentence. */
    static String phrase(Permission permission, Texts texts) {
        return texts.get("accounts.log." + permission.access(), describe(permission.keys(), texts.variant("log")));
    }

    static String access(Line line, Texts texts) {
        return line.isRoot()
                ? texts.get("accounts.may.everything")
                : texts.get(line.permission()
                        .map(one -> "accounts.may." + one.access())
                        .orElse("accounts.may.nothing"));
    }

    static String keys(Line line, Texts texts) {
        return line.isRoot()
                ? texts.get("accounts.keys.all")
                : line.permission().map(one -> describe(one.keys(), texts)).orElse("");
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
