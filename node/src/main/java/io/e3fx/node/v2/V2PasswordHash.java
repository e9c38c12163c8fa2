package io.e3fx.node.v2;

import java.util.regex.Pattern;

/**
 * A salted bcrypt password hash. Immutable.
 *
 * @param text 60 characters: a prefix such as {@code $2a$10$}, 22 of salt and 31 of hash
 */
public record V2PasswordHash(String text) {
    private static final Pattern FORM = Pattern.compile("\\$2[aby]\\$\\d\\d\\$[./A-Za-z0-9]{53}");

    /**
     * Validates the format.
     *
     * @throws IllegalArgumentException if the text is not a bcrypt hash; the message omits the text
     */
    public V2PasswordHash {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException("not a bcrypt hash");
        }
    }

    /** Omits the hash, which must not be logged. */
    @Override
    public String toString() {
        return "PasswordHash[]";
    }
}
