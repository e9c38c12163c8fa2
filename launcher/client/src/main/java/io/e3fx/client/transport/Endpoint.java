package io.e3fx.client.transport;

import io.e3fx.client.transport.InvalidUrlException.Problem;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A client URL of a member, such as {@code http://127.0.0.1:2379}. Immutable. The host may contain an underscore, as
 * docker-compose names do. {@link URI#getHost} is null for those, so use {@link #host} and {@link #port}.
 *
 * @param uri an http or https URL with nothing after the host and port; a trailing slash is dropped
 * @param memberId the member that must serve the v3 calls to this endpoint. A load balancer can lead one URL to several
 *     members; without an ID, any of them may serve a call.
 */
public record Endpoint(URI uri, Optional<String> memberId) {
    private static final Pattern WITH_UNDERSCORE = Pattern.compile("[A-Za-z0-9.-]*_[A-Za-z0-9._-]*(:[0-9]{1,5})?");
    private static final Pattern BARE_IPV6 = Pattern.compile("\\w+://(?=.*::|([^:]*:){7})[0-9A-Fa-f:.]+(%[\\w.:]+)?/?");
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    public Endpoint {
        String scheme = uri.getScheme();
        if (!"http".equalsIgnoreCase(scheme) && !"https".equalsIgnoreCase(scheme)) {
            throw new InvalidUrlException(Problem.SCHEME, uri.toString());
        }
        String authority = Objects.requireNonNullElse(uri.getRawAuthority(), "");
        if (authority.contains("@")) {
            throw new InvalidUrlException(Problem.USER, "");
        }
        if (uri.getHost() == null && !WITH_UNDERSCORE.matcher(authority).matches()) {
            throw new InvalidUrlException(Problem.HOST, uri.toString());
        }
        String path = uri.getRawPath();
        boolean hasPath = path != null && !path.isEmpty() && !path.equals("/");
        if (hasPath || uri.getRawQuery() != null || uri.getRawFragment() != null) {
            throw new InvalidUrlException(Problem.PATH, uri.toString());
        }
        uri = URI.create(scheme + "://" + authority);
    }

    public Endpoint(URI uri) {
        this(uri, Optional.empty());
    }

    /** Returns the endpoint whose calls reach the member with this hexadecimal ID at this URL, or are not sent. */
    public Endpoint toMember(String id) {
        return new Endpoint(uri, Optional.of(id));
    }

    public Endpoint toAnyMember() {
        return memberId.isEmpty() ? this : new Endpoint(uri);
    }

    /**
     * Parses a URL. The scheme defaults to http.
     *
     * @throws InvalidUrlException if the URL is invalid
     */
    public static Endpoint parse(String text) {
        return parse(text, false);
    }

    /**
     * Parses a URL. The scheme defaults to https if TLS is configured, otherwise to http. A port without a host, such
     * as {@code :2379}, is on this machine, as in etcdctl.
     */
    public static Endpoint parse(String text, boolean hasTls) {
        String url = text.strip();
        if (url.isEmpty()) {
            throw new InvalidUrlException(Problem.EMPTY, "");
        }
        String withScheme = url.contains("://") ? url : (hasTls ? "https://" : "http://") + url;
        if (BARE_IPV6.matcher(withScheme).matches()) {
            throw new InvalidUrlException(Problem.BRACKETS, url);
        }
        try {
            return new Endpoint(new URI(withScheme.replaceFirst("://(:[0-9]+/?)$", "://127.0.0.1$1")));
        } catch (URISyntaxException _) {
            throw new InvalidUrlException(Problem.SYNTAX, url);
        }
    }

    /**
     * Parses comma-separated URLs, skipping blank elements.
     *
     * @throws InvalidUrlException if a URL is invalid or the list is empty
     */
    public static List<Endpoint> parseList(String text) {
        return parseList(text, false);
    }

    /** Parses comma-separated URLs. The scheme defaults to https if TLS is configured. */
    public static List<Endpoint> parseList(String text, boolean hasTls) {
        List<Endpoint> endpoints = Arrays.stream(text.split(","))
                .filter(part -> !part.isBlank())
                .map(part -> parse(part, hasTls))
                .distinct()
                .toList();
        if (endpoints.isEmpty()) {
            throw new InvalidUrlException(Problem.EMPTY, "");
        }
        return endpoints;
    }

    /** Returns the URLs separated by commas, as {@link #parseList(String)} reads them. */
    public static String formatList(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }

    /** Returns the host name or address. An IPv6 address includes its brackets. */
    public String host() {
        return authority().substring(0, colon());
    }

    /** Returns the explicit port, or the scheme's default. */
    public int port() {
        String port = authority().substring(Math.min(colon() + 1, authority().length()));
        if (port.isEmpty()) {
            return isSecure() ? HTTPS_PORT : HTTP_PORT;
        }
        return Integer.parseInt(port);
    }

    /** Whether the URL specifies its port. */
    public boolean hasPort() {
        return colon() < authority().length() - 1;
    }

    /** Returns the host, followed by the port if the URL specifies one. */
    public String authority() {
        return uri.getRawAuthority();
    }

    public boolean isSecure() {
        return "https".equalsIgnoreCase(uri.getScheme());
    }

    /** Returns the index in the authority at which the host ends. */
    private int colon() {
        int colon = authority().lastIndexOf(':');
        return colon > authority().lastIndexOf(']') ? colon : authority().length();
    }

    /** The URL as it is typed: {@code http://127.0.0.1:2379}. */
    @Override
    public String toString() {
        return uri.toString();
    }
}
