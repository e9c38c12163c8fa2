package io.e3fx.node.v3;

import java.util.regex.Pattern;

/**
 * A bcrypt password hash. It is salted, so hashing a password twice gives different hashes. Immutable.
 *
 * @param text 60 characters: a prefix such as {@code $2a$10$}, 22 of salt and 31 of hash
 */
public record V3PasswordHash(String text) {
    private static final Pattern FORM = Pattern.compile("\\$2[aby]\\$\\d\\d\\$[./A-Za-z0-9]{53}");

    /**
     * Validates the format.
     *
     * @throws IllegalArgumentException if the text is not a bcrypt hash; the message omits the text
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

    /** Omits the hash, which must not be logged. */
    @Override
    public String toString() {
        return "PasswordHash[]";
    }
}
