package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.json.JsonObject;
import io.e3fx.node.tls.TokenSigner;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * Issues and checks JSON web tokens (RFC 7519) with etcd's claims. A token is always verified by the configured method, whatever
 * its header names. Immutable.
 *
 * @param method the name of the signer's algorithm, such as RS256
 * @param signer holds the keys
 * @param ttl the time after a login at which its token expires
 */
public record JsonWebTokens(String method, TokenSigner signer, Duration ttl) {

    /**
     * What a token states.
     *
     * @param user its user's name
     * @param authRevision the revision of users and roles at the login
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
            return isSigned ? unverified(token, now) : Optional.empty();
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Like {@link #verify} without checking the signature: the result must not grant anything. */
    public static Optional<Claims> unverified(String token, Instant now) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return Optional.empty();
        }
        try {
            JsonObject json = JsonObject.parse(new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8));
            long seconds = now.getEpochSecond();
            boolean isInTime = json.get("exp", Number.class).stream().allMatch(end -> seconds < end.longValue())
                    && json.get("nbf", Number.class).stream().allMatch(start -> seconds >= start.longValue());
            Claims claims = new Claims(json.require("username", String.class), json.require("revision", Long.class));
            return isInTime && claims.authRevision() >= 0 ? Optional.of(claims) : Optional.empty();
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
