package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.Call;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.Caller;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Identifies the caller by a token, or else by the client's certificate; not while authentication is disabled. Thread-safe.
 *
 * @param tokens the valid tokens
 * @param clock tells how old they are
 */
record Callers(AuthTokens tokens, InstantSource clock) {
    /** The caller; empty when the token is invalid. */
    Optional<Caller> caller(Call call, AuthStore auth) {
        if (!auth.isEnabled()) {
            return Optional.of(new Caller.Nobody());
        }
        Optional<String> token = token(call);
        return token.isPresent()
                ? tokens.user(token.get(), auth, clock.instant())
                        .map(user -> new Caller.User(user.name(), auth.revision()))
                : Optional.of(call.certifiedUser()
                        .<Caller>map(name -> new Caller.User(name, auth.revision()))
                        .orElseGet(Caller.Nobody::new));
    }

    /** Whether this member cannot know the caller yet, because the token is newer than what it has applied. */
    boolean isAhead(Call call, AuthStore auth) {
        return auth.isEnabled() && token(call).filter(tokens::isAhead).isPresent();
    }

    /** Clients send it by either name, as in etcd. */
    static Optional<String> token(Call call) {
        return call.metadata("token").or(() -> call.metadata("authorization"));
    }
}
