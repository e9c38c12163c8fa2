package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.Bcrypt;
import io.e3fx.node.api.http.JsonWebTokens;
import java.time.Duration;
import java.util.Optional;

/**
 * How users log in.
 *
 * @param simpleTokenTtl the time after its last use at which a simple token expires
 * @param bcryptCost of new passwords
 * @param jwt issues and checks the tokens; empty for simple tokens
 */
public record AuthSettings(Duration simpleTokenTtl, int bcryptCost, Optional<JsonWebTokens> jwt) {
    /** etcd's defaults. */
    public static final AuthSettings DEFAULT =
            new AuthSettings(Duration.ofMinutes(5), Bcrypt.DEFAULT_COST, Optional.empty());
}
