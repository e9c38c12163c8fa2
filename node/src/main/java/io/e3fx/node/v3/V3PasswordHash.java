package io.e3fx.node.v3;

import java.util.regex.Pattern;

/**
 * A password as the cluster knows it: hashed by bcrypt with a salt of its own, so no two are equal. Immutable.
 *
 * @param text 60 characters such as {@code $2a$10$}, 22 of salt and 31 of hash
 */
public record V3PasswordHash(String text) {
    private static final Pattern FORM = Pattern.compile("\\$2[aby]\\$\\d\\d\\$[./A-Za-z0-9]{53}");

    /**
     * Checks the form.
     *
     * @throws IllegalArgumentException when this is no hash of bcrypt; the message does not repeat it
     */
    public V3PasswordHash {
        if (!isValid(text)) {
            throw new IllegalArgumentException("not a bcrypt hash");
        }
    }

    /** Whether this text has the form of a bcrypt hash. */
    public static boolean isValid(String text) {
        return FORM.matcher(text).matches();
    }

    /** Leaves the hash out, which no log may show. */
    @Override
    public String toString() {
        return "PasswordHash[]";
    }
}
