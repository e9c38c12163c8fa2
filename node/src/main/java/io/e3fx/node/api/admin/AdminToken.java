package io.e3fx.node.api.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.files.Digests;
import io.e3fx.node.api.http.ServerExchange;
import java.security.MessageDigest;

/** The bearer token that grants admin access to a member. Never printed. Immutable. */
public final class AdminToken {
    private static final String SCHEME = "Bearer ";

    private final byte[] digest;

    public AdminToken(String token) {
        this.digest = sha256(token);
    }

    /** Whether the request has this token as its bearer token, on a connection that may use it. */
    public boolean isPresentedBy(ServerExchange exchange) {
        return exchange.mayAdminister()
                && exchange.header("Authorization")
                        .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                        .filter(header -> matches(header.substring(SCHEME.length())))
                        .isPresent();
    }

    /** Compares in constant time, so that timing reveals nothing about the token. */
    boolean matches(String presented) {
        return MessageDigest.isEqual(digest, sha256(presented));
    }

    @Override
    public String toString() {
        return "AdminToken[]";
    }

    private static byte[] sha256(String text) {
        return Digests.sha256().digest(text.getBytes(UTF_8));
    }
}
