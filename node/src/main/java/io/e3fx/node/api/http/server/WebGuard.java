package io.e3fx.node.api.http.server;

import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.os.ContainerHost;
import io.e3fx.text.GoFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;

/**
 * Keeps web pages from accessing a member on the user's machine. etcd's CORS headers alone would let them in. Rejects:
 * <ul>
 * <li>(a) a request that the browser marks as coming from another site, unless {@code --cors} lists its origin;
 * <li>(b) a write, or a read of v2 keys, with a foreign {@code Origin}. Over plain HTTP, browsers send the mark only to
 *     loopback;
 * <li>(c) on loopback, a {@code Host} with an unknown dotted name, which indicates DNS rebinding. IP addresses,
 *     single-label names, and this machine's names under {@code localhost} and {@code internal} are accepted, because
 *     they cannot be registered on the internet.
 * </ul>
 *
 * <p>{@code *}, the default of {@code --cors} and {@code --host-whitelist}, does not disable these checks. Immutable.
 */
final class WebGuard {
    private final Set<String> namedOrigins;
    private final Set<String> hostWhitelist;
    private final Set<String> knownHosts;

    /**
     * Why a request is rejected.
     *
     * @param status 403 or 421
     * @param text a human-readable reason
     */
    record Rejection(int status, String text) {}

    /** The kind of listener that received the request. */
    enum Listener {
        /** A listener on loopback, or any listener of a local cluster's member. */
        LOOPBACK,
        OTHER,
        /**
         * A TLS listener. As in etcd, it accepts any host name, because the client has checked that name against the
         * certificate.
         */
        SECURE
    }

    WebGuard(ApiSettings.Access access, List<MemberUrl> advertisedClientUrls) {
        namedOrigins = new HashSet<>(access.corsOrigins());
        namedOrigins.remove("*");
        hostWhitelist = access.hostWhitelist();
        knownHosts = new HashSet<>();
        hostWhitelist.forEach(host -> knownHosts.add(host.toLowerCase(Locale.ROOT)));
        advertisedClientUrls.stream()
                .filter(url -> !url.isSocket())
                .forEach(url -> knownHosts.add(url.host().toLowerCase(Locale.ROOT)));
    }

    /**
     * Returns the rejection, or empty if the request is allowed.
     *
     * @param authority the host and port in the request line; empty if it has none
     * @param isForKeys whether the path is that of v2 keys
     */
    Optional<Rejection> check(
            String method, String authority, boolean isForKeys, HttpFields headers, Listener listener) {
        String host = headers.get(HttpHeader.HOST);
        // A request can name its host in the Host header and in the request line. Browsers send the same host in both,
        // so checking the header is enough to stop web pages. Check the request line only if a host whitelist is
        // configured (recorded case absolute-form).
        String target = hostWhitelist.contains("*") ? "" : authority;
        for (String named : List.of(target, host == null ? "" : host)) {
            if (!named.isEmpty() && !isServed(hostName(named), listener)) {
                return Optional.of(misdirected(hostName(named)));
            }
        }
        String site = headers.get("Sec-Fetch-Site");
        boolean isCrossOrigin = "cross-site".equals(site) || "same-site".equals(site);
        List<String> origins = headers.getValuesList(HttpHeader.ORIGIN);
        if (isCrossOrigin && (origins.isEmpty() || !namedOrigins.containsAll(origins))) {
            return Optional.of(crossOrigin());
        }
        boolean foreignOrigin = origins.stream()
                .anyMatch(origin -> !namedOrigins.contains(origin) && !isSameOrigin(origin, host, listener));
        boolean readsKeys = isForKeys && !method.equals("OPTIONS");
        return (isWriteMethod(method) || readsKeys) && foreignOrigin ? Optional.of(crossOrigin()) : Optional.empty();
    }

    private static boolean isWriteMethod(String method) {
        return switch (method) {
            case "GET", "HEAD", "OPTIONS" -> false;
            default -> true;
        };
    }

    private static boolean isSameOrigin(String origin, @Nullable String host, Listener listener) {
        boolean isSecure = listener == Listener.SECURE;
        String own = (isSecure ? "https://" : "http://") + (host == null ? "" : host);
        String defaultPort = isSecure ? ":443" : ":80";
        return withoutPort(defaultPort, origin).equals(withoutPort(defaultPort, own));
    }

    private static String withoutPort(String port, String origin) {
        String lower = origin.toLowerCase(Locale.ROOT);
        return lower.endsWith(port) ? lower.substring(0, lower.length() - port.length()) : lower;
    }

    /**
     * Whether the host name is accepted. A loopback listener always accepts names that cannot be registered on the
     * internet, because they cannot be used for DNS rebinding. Other listeners apply {@code --host-whitelist} as etcd
     * does.
     */
    private boolean isServed(String host, Listener listener) {
        return switch (listener) {
            case LOOPBACK -> !isDottedName(host) || isThisMachine(host) || isKnown(host);
            case OTHER -> hostWhitelist.contains("*") || isKnown(host);
            case SECURE -> true;
        };
    }

    private static boolean isThisMachine(String host) {
        String name = withoutFinalDot(host.toLowerCase(Locale.ROOT));
        return name.endsWith(".localhost") || ContainerHost.NAMES.contains(name);
    }

    private boolean isKnown(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        return knownHosts.contains(name) || knownHosts.contains(withoutFinalDot(name));
    }

    /**
     * Whether the host is a DNS name that contains a dot. An IPv6 address is recognized by a colon. An IPv4 address,
     * even an abbreviated one, is recognized by its numeric last part.
     */
    private static boolean isDottedName(String host) {
        String name = withoutFinalDot(host);
        int dot = name.lastIndexOf('.');
        boolean endsNumeric =
                dot + 1 < name.length() && name.substring(dot + 1).chars().allMatch(c -> c >= '0' && c <= '9');
        return dot >= 0 && !name.contains(":") && !endsNumeric;
    }

    private static String withoutFinalDot(String host) {
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    /** The host without its port, and an IPv6 address without its brackets. */
    private static String hostName(String host) {
        if (host.startsWith("[")) {
            int end = host.indexOf(']');
            return end < 0 ? host : host.substring(1, end);
        }
        int colon = host.lastIndexOf(':');
        return colon < 0 ? host : host.substring(0, colon);
    }

    private static Rejection crossOrigin() {
        return new Rejection(
                403,
                "The request was rejected because it came from a web page of another origin. To"
                        + " allow that origin, start the member with --cors=ORIGIN");
    }

    private static Rejection misdirected(String host) {
        return new Rejection(
                421,
                ("The request was rejected because this member does not accept the host name %s. To"
                                + " allow that name, start the member with --host-whitelist=NAME")
                        .formatted(GoFormat.quoted(host)));
    }
}
