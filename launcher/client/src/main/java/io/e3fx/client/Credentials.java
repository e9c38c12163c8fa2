package io.e3fx.client;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * A user name and password. Immutable.
 *
 * @param user must not contain a colon, which is the delimiter in HTTP Basic authentication
 * @param password never included in the string form
 * @param passwordFile the file that holds the password, if e3fx has generated it
 */
public record Credentials(String user, String password, Optional<Path> passwordFile) {

    public Credentials(String user, String password) {
        this(user, password, Optional.empty());
    }

    public Credentials {
        if (user.isEmpty() || user.contains(":")) {
            throw new IllegalArgumentException("the user name must not be empty or contain a colon: " + user);
        }
    }

    /** Whether a password that the user should have entered is missing. Whitespace is a valid password. */
    public static boolean isMissing(String password) {
        return password.isEmpty();
    }

    /** Returns the {@code Authorization} header value for Basic authentication. */
    public String header() {
        byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(pair);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "Credentials[user=" + user + "]";
    }
}
