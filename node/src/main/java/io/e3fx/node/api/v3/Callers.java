package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.auth.JsonWebTokens;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.Caller;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Identifies the caller by token, or by client certificate if there is no token. Callers are anonymous while auth is
 * disabled. Thread-safe.
 */
record Callers(AuthTokens tokens, InstantSource clock, AuthSettings settings) {
    /** The caller; empty when the token is invalid. */
    Optional<Caller> caller(Call call, AuthStore auth) {
        if (!auth.isEnabled()) {
            return Optional.of(new Caller.Anonymous());
        }
        Optional<String> token = token(call);
        Optional<Caller> caller = token.isPresent()
                ? callerForToken(token.get(), auth)
                : Optional.of(call.certificateUser()
                        .<Caller>map(name -> new Caller.User(name, auth.revision()))
                        .orElseGet(Caller.Anonymous::new));
        if (caller.orElse(null) instanceof Caller.User user) {
            call.authenticated(user.name());
        }
        return caller;
    }

    private Optional<Caller> callerForToken(String token, AuthStore auth) {
        if (settings.jwt().isPresent()) {
            return settings.jwt()
                    .get()
                    .verify(token, clock.instant())
                    .map(claims -> new Caller.User(claims.user(), claims.authRevision()));
        }
        return tokens.user(token, auth, clock.instant(), settings.simpleTokenTtl())
                .map(user -> new Caller.User(user.name(), auth.revision()));
    }

    /** Returns whether the token is newer than this member's applied state, so that it cannot be validated yet. */
    boolean isTokenAhead(Call call, AuthStore auth) {
        if (!auth.isEnabled()) {
            return false;
        }
        return settings.jwt().isEmpty()
                ? token(call).filter(tokens::isAhead).isPresent()
                : token(call)
                        .flatMap(token -> JsonWebTokens.unverifiedClaims(token, clock.instant()))
                        .filter(claims -> claims.authRevision() > auth.revision())
                        .isPresent();
    }

    /** Returns the call's token. As in etcd, either metadata key is accepted. */
    static Optional<String> token(Call call) {
        return call.metadata("token").or(() -> call.metadata("authorization"));
    }
}
