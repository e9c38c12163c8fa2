package org.eclipse.jetty.http2.hpack.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HostPortHttpField;
import org.eclipse.jetty.http.HttpHeader;

/**
 * Replaces Jetty's class for the {@code :authority} header, which closes the connection if the value is not a host.
 * etcd's 3.4 client sends a whole endpoint URL ({@code etcdctl endpoint status}), its 3.5.0 client a list of endpoints,
 * and gRPC's C-core a comma-separated list of addresses. Jetty has no hook for parsing this header, so this module's
 * jar must precede Jetty's on the class path.
 */
public class AuthorityHttpField extends HostPortHttpField {

    /** The first endpoint of {@code http://host:port} or {@code #initially=[host:port;…]}. */
    private static final Pattern ENDPOINT =
            Pattern.compile("(?:#initially=\\[(?:https?://)?|https?://)(\\[[0-9a-fA-F:]+](?::[0-9]+)?|[^;\\]/]+).*");

    /** Reads the host, and the port if there is one. */
    public AuthorityHttpField(String authority) {
        super(HttpHeader.C_AUTHORITY, HttpHeader.C_AUTHORITY.asString(), host(authority));
    }

    private static String host(String authority) {
        String first = authority.split(",", 2)[0];
        Matcher endpoint = ENDPOINT.matcher(first);
        String address = endpoint.matches() ? endpoint.group(1) : first;
        // In Go, an address without a host, such as ":2379", means the local system.
        return address.startsWith(":") && address.lastIndexOf(':') == 0 ? "localhost" + address : address;
    }
}
