package io.e3fx.node.api.http.auth;

import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.State;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates a request to one API (v2 or v3) against the root users of the other API. Thread-safe and non-blocking.
 *
 * <p>If only one API has auth enabled, anyone could use the unprotected API to run maintenance or to change members,
 * users and roles. Such requests therefore require a root user of the protected API.
 *
 * @param api the API whose root users are accepted
 */
public record RootCheck(EtcdApi api, PasswordCheck passwords) {
    /** Checks a login's password against a bcrypt hash, as {@link Bcrypt#check} does. */
    public interface PasswordCheck {
        CompletableFuture<Boolean> matches(BasicCredentials.Basic login, String hash);
    }

    /**
     * Checks whether the caller is a root user. The caller is identified by name and password or, if it sends none, by
     * its client certificate. The future fails in the same cases as {@link Bcrypt#check}.
     */
    public CompletableFuture<Boolean> isRoot(
            State state, BasicCredentials credentials, Optional<String> certificateUser) {
        return switch (credentials) {
            case BasicCredentials.None() ->
                CompletableFuture.completedFuture(certificateUser
                        .flatMap(name -> api.rootUser(state, name))
                        .isPresent());
            case BasicCredentials.Malformed() -> CompletableFuture.completedFuture(false);
            case BasicCredentials.Basic basic ->
                api.rootUser(state, basic.user())
                        .flatMap(EtcdApi.RootUser::passwordHash)
                        .map(hash -> passwords.matches(basic, hash))
                        .orElseGet(() -> CompletableFuture.completedFuture(false));
        };
    }

    /** The reason to give a caller who is not a root user. */
    public String denial() {
        return "auth is enabled on the %1$s API, so this request requires a %1$s user with the root role"
                .formatted(api.text());
    }
}
