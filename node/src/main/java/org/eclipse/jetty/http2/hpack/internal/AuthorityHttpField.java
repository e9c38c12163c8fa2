package org.eclipse.jetty.http2.hpack.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HostPortHttpField;
import org.eclipse.jetty.http.HttpHeader;

/**
 * The header {@code :authority}, in the place of Jetty's class of this name, which ends the connection when it is no host:
 * etcd's client 3.4 sends the whole URL of an endpoint ({@code etcdctl endpoint status}), that of 3.5.0 a list of them, and
 * gRPC's C-core all addresses, separated by commas. Jetty has no other way to get between; the class path has this jar first.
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
        return endpoint.matches() ? endpoint.group(1) : first;
    }
}
