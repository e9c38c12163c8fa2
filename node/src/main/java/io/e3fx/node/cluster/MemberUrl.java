package io.e3fx.node.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A member's peer or client URL, consisting only of scheme, host and port. Member IDs are derived from the text, so it
 * is normalized only as far as etcd does: it is trimmed, and the scheme is converted to lower case. URLs are ordered by
 * their text.
 */
public record MemberUrl(String text) implements Comparable<MemberUrl> {
    private static final Pattern WITH_SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]*):(.*)");
    private static final Pattern LOCATION = Pattern.compile("//([^/?#]*)([^?#]*)(.*)");
    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._~-]*):([0-9]{1,5})");
    private static final Set<String> SCHEMES = Set.of("http", "https", "unix", "unixs");
    private static final Pattern SOCKET = Pattern.compile("(?i)unixs?://[^?#]+");
    private static final int MAX_PORT = 65535;

    /**
     * Normalizes the URL, and validates it with {@link #problem}. The URL of a Unix domain socket is not validated.
     *
     * @throws IllegalArgumentException with the validation error as its message
     */
    public MemberUrl {
        text = text.strip();
        if (!SOCKET.matcher(text).matches()) {
            problem(text).ifPresent(problem -> {
                throw new IllegalArgumentException(problem);
            });
        }
        int colon = text.indexOf(':');
        text = text.substring(0, colon).toLowerCase(Locale.ROOT) + text.substring(colon);
    }

    /**
     * Validates a member URL.
     *
     * @return the v2 API's error message, or empty if the URL is valid
     */
    public static Optional<String> problem(String given) {
        String text = given.strip();
        Matcher url = WITH_SCHEME.matcher(text);
        if (!url.matches() || !SCHEMES.contains(url.group(1).toLowerCase(Locale.ROOT))) {
            return Optional.of("URL scheme must be http, https, unix, or unixs: " + text);
        }
        Matcher location = LOCATION.matcher(url.group(2));
        if (!location.matches()
                || !isAddress(location.group(1))
                || !location.group(3).isEmpty()) {
            return Optional.of("URL address does not have the form \"host:port\": " + text);
        }
        if (!location.group(2).isEmpty()) {
            return Optional.of("URL must not contain a path: " + text);
        }
        return Optional.empty();
    }

    private static boolean isAddress(String authority) {
        Matcher address = ADDRESS.matcher(authority);
        return address.matches() && Integer.parseInt(address.group(2)) <= MAX_PORT;
    }

    /** {@return whether the URL names a Unix domain socket, which need not have a host and a port} */
    public boolean isSocket() {
        return text.startsWith("unix");
    }

    /** {@return the host: a name, or an IP literal without brackets} */
    public String host() {
        String host = text.substring(text.indexOf("//") + 2, text.lastIndexOf(':'));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** {@return the port, 0 to 65535} */
    public int port() {
        return Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
    }

    /**
     * Returns this URL with {@code host} in place of 127.0.0.1. It stays as it is if it names another host, or if
     * {@code host} is invalid.
     */
    MemberUrl reachedAt(String host) {
        boolean needsBrackets = host.contains(":") && !host.startsWith("[");
        String moved = text.replace("//127.0.0.1:", "//" + (needsBrackets ? "[" + host + "]" : host) + ":");
        return problem(moved).isEmpty() ? new MemberUrl(moved) : this;
    }

    @Override
    public int compareTo(MemberUrl other) {
        return text.compareTo(other.text);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MemberUrl url && url.text.equals(text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
