package io.e3fx.node.v2;

import java.util.List;

/**
 * Estimates the memory used by users and roles. All members must get the same result, so the estimate is simply the
 * size of the text plus a fixed overhead per object.
 *
 * <p>The constants were measured on a 64-bit JVM with compressed references and rounded up. They determine which writes
 * exceed the size limit, so changing them changes the replicated state (docs/contributing/decisions.md).
 */
final class AuthFootprint {
    /** Bytes per user, including the map entry and hash but not the name and roles. */
    private static final long USER = 224;

    /** Bytes per role, including the map entry but not the name and patterns. */
    private static final long ROLE = 144;

    /** Bytes per string, excluding its characters. */
    private static final long TEXT = 48;

    /** Bytes per character; non-Latin text needs two. */
    private static final long CHARACTER = 2;

    private AuthFootprint() {}

    static long of(V2User user) {
        return USER + of(user.name()) + of(user.roles());
    }

    static long of(V2Role role) {
        return ROLE
                + of(role.name())
                + of(role.permissions().read())
                + of(role.permissions().write());
    }

    private static long of(TextList list) {
        return of(list.texts());
    }

    private static long of(List<String> texts) {
        return texts.stream().mapToLong(AuthFootprint::of).sum();
    }

    private static long of(String text) {
        return TEXT + CHARACTER * text.length();
    }
}
