package io.e3fx.launcher.client.v3;

import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.messages.AuthenticateRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The login of the user. Thread-safe. */
final class Login {
    /** Limits the logins that timeouts cause: each costs the cluster a password hash. */
    private static final Duration MIN_RENEWAL_INTERVAL = Duration.ofSeconds(30);

    private final Optional<Credentials> user;
    private final V3Transport transport;
    private Optional<String> token = Optional.empty();
    private boolean isNeeded = true;
    private Optional<GrpcException> rejection = Optional.empty();
    private long nextRenewalNanos = System.nanoTime();

    Login(Optional<Credentials> user, V3Transport transport) {
        this.user = user;
        this.transport = transport;
    }

    /** The token of the user; absent while authentication is disabled. A rejected password is never sent again. */
    synchronized Optional<String> token(Endpoint endpoint) throws IOException, GrpcException, InterruptedException {
        if (rejection.isPresent()) {
            throw rejection.get();
        }
        if (token.isEmpty() && user.isPresent() && isNeeded) {
            authenticate(endpoint, user.get());
        }
        return token;
    }

    /**
     * Logs in again after a request timed out. A cluster that was restored from an older snapshot does not reject a
     * token: it waits for the Raft index in it. The token is kept if the login fails, as it does without a quorum.
     */
    synchronized void renewAfterTimeout(Endpoint endpoint) throws InterruptedException {
        if (token.isEmpty() || user.isEmpty() || rejection.isPresent() || System.nanoTime() - nextRenewalNanos < 0) {
            return;
        }
        nextRenewalNanos = System.nanoTime() + MIN_RENEWAL_INTERVAL.toNanos();
        try {
            authenticate(endpoint, user.get());
        } catch (IOException | GrpcException _) {
            // The caller reports the timeout.
        }
    }

    private void authenticate(Endpoint endpoint, Credentials credentials)
            throws IOException, GrpcException, InterruptedException {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(credentials.user())
                .setPassword(credentials.password())
                .build();
        try {
            token = Optional.of(transport
                    .ask(endpoint, V3Method.AUTHENTICATE, request, Optional.empty())
                    .getToken());
        } catch (GrpcException e) {
            if (e.text().contains(EtcdError.AUTHENTICATION_FAILED)) {
                rejection = Optional.of(e);
            }
            if (!e.text().contains("authentication is not enabled")) {
                throw e;
            }
            token = Optional.empty();
            isNeeded = false;
        }
    }

    /** Tokens end with time, and when users or roles are changed. */
    boolean isOutdated(GrpcException refusal) {
        return user.isPresent()
                && (refusal.status() == GrpcException.UNAUTHENTICATED
                        || refusal.text().contains("revision of auth store is old")
                        || refusal.text().contains("user name is empty"));
    }

    synchronized void forget() {
        token = Optional.empty();
        isNeeded = true;
    }
}
