package io.e3fx.launcher.cli.etcdctl.v2.session;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates peer URLs before they are sent, with etcd's error messages. */
public final class PeerUrls {

    private static final Set<String> SCHEMES = Set.of("http", "https", "unix", "unixs");

    /**
     * Matches a host and port. A pattern is needed because {@link URI} cannot parse a host name that contains an
     * underscore.
     */
    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._~-]+):[0-9]{1,5}");

    private PeerUrls() {}

    /** Parses and validates the URLs, and returns them sorted. */
    public static List<URI> parse(List<String> texts) throws CtlException {
        List<URI> urls = new ArrayList<>();
        for (String text : texts) {
            urls.add(parse(text.strip()));
        }
        Collections.sort(urls);
        return urls;
    }

    private static URI parse(String text) throws CtlException {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            throw CtlException.badArguments("not a URL: " + text);
        }
        if (url.getScheme() == null || !SCHEMES.contains(url.getScheme())) {
            throw CtlException.badArguments("URL scheme must be http, https, unix, or unixs: " + text);
        }
        if (!HOST_AND_PORT
                .matcher(Objects.requireNonNullElse(url.getRawAuthority(), ""))
                .matches()) {
            throw CtlException.badArguments("URL address does not have the form \"host:port\": " + text);
        }
        if (!url.getRawPath().isEmpty()) {
            throw CtlException.badArguments("URL must not contain a path: " + text);
        }
        return url;
    }
}
