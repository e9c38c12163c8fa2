package io.e3fx.node.api.http.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.json.JsonObject;
import io.e3fx.node.tls.TokenSigner;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Issues and checks JSON web tokens (RFC 7519) with etcd's claims. A token is always verified with the configured
 * algorithm, regardless of the algorithm in its header. Immutable.
 *
 * @param method the name of the signer's algorithm, such as RS256
 * @param signer holds the keys
 * @param ttl how long a token is valid after the login
 */
public record JsonWebTokens(String method, TokenSigner signer, Duration ttl) {
    private static final JsonFactory FACTORY = new JsonFactory();

    /**
     * The claims of a token.
     *
     * @param authRevision the auth revision at login
     */
    public record Claims(String user, long authRevision) {}

    /** A new token; empty if this member has only the public key. */
    public Optional<String> issue(Claims claims, Instant now) {
        JsonObject payload = JsonObject.EMPTY
                .with("exp", now.plus(ttl).getEpochSecond())
                .with("revision", claims.authRevision())
                .with("username", claims.user());
        String header = "{\"alg\":\"" + method + "\",\"typ\":\"JWT\"}";
        String content = encoded(header.getBytes(UTF_8)) + "."
                + encoded(payload.toString().getBytes(UTF_8));
        try {
            return signer.sign(content.getBytes(UTF_8)).map(signature -> content + "." + encoded(signature));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key was already validated at startup", e);
        }
    }

    /** The claims; empty if the token is malformed, expired, not valid yet, or not signed by the configured key. */
    public Optional<Claims> verify(String token, Instant now) {
        int dot = token.lastIndexOf('.');
        try {
            boolean isSigned = dot > 0
                    && signer.verifies(
                            token.substring(0, dot).getBytes(UTF_8),
                            Base64.getUrlDecoder().decode(token.substring(dot + 1)));
            return isSigned ? unverifiedClaims(token, now) : Optional.empty();
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Like {@link #verify}, but does not check the signature, so the result must not be used to grant access. */
    public static Optional<Claims> unverifiedClaims(String token, Instant now) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return Optional.empty();
        }
        try (JsonParser json = FACTORY.createParser(
                ObjectReadContext.empty(), Base64.getUrlDecoder().decode(parts[1]))) {
            return json.nextToken() == JsonToken.START_OBJECT ? claims(json, now.getEpochSecond()) : Optional.empty();
        } catch (JacksonException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Reads the claims and checks that the token is currently valid. The streaming parser is used because a
     * {@link JsonObject} would hide a null or duplicate {@code exp} claim, which could then bypass the expiry check.
     */
    private static Optional<Claims> claims(JsonParser json, long nowSeconds) {
        Optional<String> user = Optional.empty();
        long revision = -1;
        boolean isInTime = true;
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            JsonToken value = json.nextToken();
            switch (name) {
                case "username" ->
                    user = value == JsonToken.VALUE_STRING ? Optional.of(json.getString()) : Optional.empty();
                case "revision" -> revision = json.getLongValue();
                case "exp" -> isInTime &= nowSeconds < json.getLongValue();
                case "nbf" -> isInTime &= nowSeconds >= json.getLongValue();
                default -> {}
            }
            json.skipChildren();
        }
        return isInTime && revision >= 0 && user.isPresent()
                ? Optional.of(new Claims(user.get(), revision))
                : Optional.empty();
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
