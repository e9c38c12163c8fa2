package io.e3fx.node.api.http.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.node.api.http.GoText;
import io.e3fx.node.api.http.ServerExchange;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * HTTP Basic credentials (RFC 7617), parsed as Go does: exactly one space after the scheme, and base64 padding is
 * required. Never printed. Immutable, provided that the password array is not modified.
 */
public sealed interface BasicCredentials {
    /** The request has no credentials; the caller is a guest. */
    record None() implements BasicCredentials {}

    /** The header could not be parsed. */
    record Malformed() implements BasicCredentials {}

    /**
     * An unverified user name and password.
     *
     * @param password the bytes as received
     */
    @SuppressWarnings("ArrayRecordComponent") // The array component breaks equals, but instances are never compared.
    record Basic(String user, byte[] password) implements BasicCredentials {
        @Override
        public String toString() {
            return "Basic[]";
        }
    }

    String SCHEME = "Basic ";

    /** Parses the request's first {@code Authorization} header. */
    static BasicCredentials of(ServerExchange exchange) {
        return of(exchange.header("Authorization").orElse(""));
    }

    /** Parses an {@code Authorization} header. An empty value means no credentials. */
    static BasicCredentials of(String header) {
        if (header.isEmpty()) {
            return new None();
        }
        String encoded = header.substring(Math.min(SCHEME.length(), header.length()));
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()) || encoded.length() % 4 != 0) {
            return new Malformed();
        }
        return decoded(encoded).flatMap(BasicCredentials::split).orElseGet(Malformed::new);
    }

    private static Optional<byte[]> decoded(String encoded) {
        try {
            return Optional.of(Base64.getDecoder().decode(encoded.getBytes(ISO_8859_1)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Optional<BasicCredentials> split(byte[] both) {
        int colon = 0;
        while (colon < both.length && both[colon] != ':') {
            colon++;
        }
        return colon == both.length
                ? Optional.empty()
                : Optional.of(new Basic(
                        GoText.decoded(Arrays.copyOf(both, colon)), Arrays.copyOfRange(both, colon + 1, both.length)));
    }
}
