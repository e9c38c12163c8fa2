package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.api.http.auth.JsonWebTokens;
import java.time.Duration;
import java.util.Optional;

/**
 * Authentication settings.
 *
 * @param simpleTokenTtl how long a simple token stays valid after its last use
 * @param bcryptCost the cost for hashing new passwords
 * @param jwt issues and verifies tokens; empty for simple tokens
 */
public record AuthSettings(Duration simpleTokenTtl, int bcryptCost, Optional<JsonWebTokens> jwt) {
    /** etcd's defaults. */
    public static final AuthSettings DEFAULT =
            new AuthSettings(Duration.ofMinutes(5), Bcrypt.DEFAULT_COST, Optional.empty());
}
