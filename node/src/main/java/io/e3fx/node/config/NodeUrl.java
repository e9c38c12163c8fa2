package io.e3fx.node.config;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A listen or advertise URL, with only a scheme, host and port. Ordered by {@link #text()}. {@link java.net.URI} is not
 * used, because it cannot parse host names with underscores, which occur in container networks.
 *
 * @param host a name or an IP literal without brackets, in its original case; may be empty. For a Unix socket without a
 *     port, this is the socket's path.
 * @param port 0 to 65535, or -1 for a Unix socket whose path does not have the form host:port
 */
public record NodeUrl(Scheme scheme, String host, int port) implements Comparable<NodeUrl> {

    public enum Scheme {
        HTTP,
        HTTPS,
        /** A Unix domain socket. */
        UNIX,
        /** TLS over a Unix domain socket. */
        UNIXS;

        /** {@return whether the URL names a Unix domain socket} */
        public boolean isSocket() {
            return this == UNIX || this == UNIXS;
        }

        /** {@return whether connections use TLS} */
        public boolean isSecure() {
            return this == HTTPS || this == UNIXS;
        }

        /** {@return the scheme as written in a URL} */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Pattern WITH_SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]*):(.*)");
    private static final Pattern LOCATION = Pattern.compile("//([^/?#]*)([^?#]*)(.*)");
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^]]*]|[^:]*)(?::(.*))?");
    private static final Pattern LITERAL = Pattern.compile("\\[[0-9A-Fa-f:.]+]");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._~-]*");
    private static final Pattern PORT = Pattern.compile("0|[1-9][0-9]{0,4}");
    private static final int MAX_PORT = 65535;
    private static final int NO_PORT = -1;

    /**
     * Validates the port.
     *
     * @throws IllegalArgumentException if the port is out of range
     */
    public NodeUrl {
        if (port < (scheme.isSocket() ? NO_PORT : 0) || port > MAX_PORT) {
            throw new IllegalArgumentException("invalid port: " + port);
        }
    }

    /** Parses a URL with etcd's rules and error messages, ignoring surrounding whitespace. */
    static NodeUrl parse(String given) throws InvalidValueException {
        String text = given.strip();
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw malformed(text, "invalid control character in URL");
        }
        Matcher url = WITH_SCHEME.matcher(text);
        if (text.startsWith(":")) {
            throw malformed(text, "missing protocol scheme");
        }
        if (!url.matches()) {
            throw text.contains(":") && !text.startsWith("/")
                    ? malformed(text, "first path segment in URL cannot contain colon")
                    : unknownScheme(text);
        }
        Scheme scheme = scheme(url.group(1), text);
        Matcher location = LOCATION.matcher(url.group(2));
        if (!location.matches() || !location.group(3).isEmpty()) {
            throw notHostAndPort(text);
        }
        String path = location.group(1) + location.group(2);
        if (scheme.isSocket() && !path.isEmpty() && (path.contains("/") || !path.contains(":"))) {
            return new NodeUrl(scheme, path, NO_PORT);
        }
        NodeUrl result = address(scheme, location.group(1), text);
        if (!location.group(2).isEmpty()) {
            throw new InvalidValueException("URL must not contain a path: " + text);
        }
        return result;
    }

    private static Scheme scheme(String written, String text) throws InvalidValueException {
        for (Scheme scheme : Scheme.values()) {
            if (scheme.text().equalsIgnoreCase(written)) {
                return scheme;
            }
        }
        throw unknownScheme(text);
    }

    private static NodeUrl address(Scheme scheme, String authority, String text) throws InvalidValueException {
        Matcher address = ADDRESS.matcher(authority);
        if (!address.matches()) {
            throw notHostAndPort(text);
        }
        String host = address.group(1);
        String port = address.group(2);
        if (port == null || port.isEmpty() || port.contains(":") || authority.contains("@")) {
            throw notHostAndPort(text);
        }
        boolean isLiteral = LITERAL.matcher(host).matches();
        if (!isLiteral && !NAME.matcher(host).matches()) {
            throw malformed(text, "invalid character in host name");
        }
        if (!PORT.matcher(port).matches() || Integer.parseInt(port) > MAX_PORT) {
            throw malformed(text, "invalid port " + FlagTexts.quote(":" + port) + " after host");
        }
        return new NodeUrl(scheme, isLiteral ? host.substring(1, host.length() - 1) : host, Integer.parseInt(port));
    }

    private static InvalidValueException unknownScheme(String text) {
        return new InvalidValueException("URL scheme must be http, https, unix, or unixs: " + text);
    }

    private static InvalidValueException notHostAndPort(String text) {
        return new InvalidValueException("URL address does not have the form \"host:port\": " + text);
    }

    private static InvalidValueException malformed(String text, String reason) {
        return new InvalidValueException("parse " + FlagTexts.quote(text) + ": " + reason);
    }

    /** {@return the URL as it was given, with a lower-case scheme} */
    public String text() {
        return scheme.text() + "://" + location();
    }

    /** {@return the address to listen on; as in etcd, a socket's path is all that follows the scheme} */
    public SocketAddress address() {
        return scheme.isSocket() ? UnixDomainSocketAddress.of(location()) : new InetSocketAddress(host, port);
    }

    private String location() {
        if (port == NO_PORT) {
            return host;
        }
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public int compareTo(NodeUrl other) {
        return text().compareTo(other.text());
    }

    @Override
    public String toString() {
        return text();
    }
}
