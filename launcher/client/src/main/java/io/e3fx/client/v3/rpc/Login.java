package io.e3fx.client.v3.rpc;

import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdError;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.messages.AuthenticateRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Obtains and caches the user's auth token. Thread-safe. */
final class Login {
    /** Limits how often timeouts trigger a new login, because the cluster must hash the password for each login. */
    private static final Duration MIN_RENEWAL_INTERVAL = Duration.ofSeconds(30);

    private final Optional<Credentials> user;
    private final V3Transport transport;
    private final Scheduler clock;

    /**
     * Used instead of {@code synchronized}, so that a request can be interrupted while it waits for another request's
     * login.
     */
    private final ReentrantLock lock = new ReentrantLock();

    private Optional<String> token = Optional.empty();
    private boolean isNeeded = true;
    private Optional<GrpcException> rejection = Optional.empty();
    private long nextRenewalNanos;

    Login(Optional<Credentials> user, V3Transport transport, Scheduler clock) {
        this.clock = clock;
        this.nextRenewalNanos = clock.nanoTime();
        this.user = user;
        this.transport = transport;
    }

    /**
     * Returns the user's token, logging in if necessary. Returns empty if there are no credentials or authentication is
     * disabled. A rejected password is never sent again.
     */
    Optional<String> token(Endpoint endpoint) throws IOException, GrpcException, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (rejection.isPresent()) {
                throw rejection.get();
            }
            if (token.isEmpty() && user.isPresent() && isNeeded) {
                authenticate(endpoint, user.get());
            }
            return token;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Logs in again after a request timed out, because a stale token can cause timeouts. A token contains a Raft index.
     * A cluster that was restored from an older snapshot waits to reach that index instead of rejecting the token.
     *
     * <p>If the login fails, for example without a quorum, the old token is kept.
     */
    void renewAfterTimeout(Endpoint endpoint) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (token.isPresent()
                    && user.isPresent()
                    && rejection.isEmpty()
                    && clock.nanoTime() - nextRenewalNanos >= 0) {
                nextRenewalNanos = clock.nanoTime() + MIN_RENEWAL_INTERVAL.toNanos();
                authenticate(endpoint, user.get());
            }
        } catch (IOException | GrpcException _) {
            // Ignore the failed login: the caller reports the timeout of its original request.
        } finally {
            lock.unlock();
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
                    .call(endpoint, V3Method.AUTHENTICATE, request, Optional.empty(), () -> {})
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

    /**
     * Whether the error means that the token is no longer valid. That happens when the token expires, or when users or
     * roles change.
     */
    boolean isOutdated(GrpcException error) {
        return user.isPresent()
                && (error.status() == GrpcException.UNAUTHENTICATED
                        || error.text().contains("revision of auth store is old")
                        || error.text().contains("user name is empty"));
    }

    /** Forgets an outdated token. If many concurrent requests report the same one, the user logs in only once. */
    void forget(Optional<String> outdated) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (token.equals(outdated)) {
                token = Optional.empty();
                isNeeded = true;
            }
        } finally {
            lock.unlock();
        }
    }
}
