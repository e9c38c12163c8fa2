package io.e3fx.app.session.connection;

import io.e3fx.client.members.Hosts;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A URL together with the tunnel through which it is reached, because the same URL behind another SSH host is another
 * place. Only {@code equals} compares the spelling. Immutable.
 *
 * @param text the stored form: the URL, followed by the tunnel's {@linkplain ConnectionSettings#tunnelSuffix suffix}.
 *     It comes from files, so it may be invalid.
 */
public record Address(String text) implements Comparable<Address> {

    public static Address of(Endpoint url, String tunnelSuffix) {
        return new Address(url + tunnelSuffix);
    }

    public static List<Address> ofTexts(List<String> texts) {
        return texts.stream().map(Address::new).toList();
    }

    public static List<String> texts(List<Address> addresses) {
        return addresses.stream().map(Address::text).toList();
    }

    /** Joins the stored forms with commas. */
    public static String join(List<Address> addresses) {
        return addresses.stream().map(Address::text).collect(Collectors.joining(","));
    }

    /** Returns the URL; empty if it is invalid. */
    public Optional<Endpoint> endpoint() {
        try {
            return Optional.of(Endpoint.parse(url()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Whether both have the same host, port and tunnel, in any spelling and with any scheme. Protections use this rule. */
    public boolean isSamePlace(Address other) {
        if (equals(other)) {
            return true;
        }
        if (!tunnel().equals(other.tunnel())) {
            return false;
        }
        return endpoint()
                .flatMap(own -> other.endpoint().filter(theirs -> Hosts.isSame(own, theirs)))
                .isPresent();
    }

    /** Whether both have the same URL, apart from its case, and the same tunnel. Passwords use this stricter rule. */
    public boolean isSameUrl(Address other) {
        return url().equalsIgnoreCase(other.url()) && tunnel().equals(other.tunnel());
    }

    /** Returns this address with another host if that is only another spelling of its own, and otherwise unchanged. */
    public Address spelledAs(String host) {
        return endpoint()
                .map(own -> new Address(url().replaceFirst(Pattern.quote("//" + own.host()), "//" + host) + tunnel()))
                .filter(this::isSamePlace)
                .orElse(this);
    }

    private String url() {
        return text.split(" ", 2)[0];
    }

    private String tunnel() {
        return text.substring(url().length());
    }

    @Override
    public int compareTo(Address other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
