package io.e3fx.client.v3.rpc;

import io.e3fx.client.Credentials;
import io.e3fx.client.OtherClusterException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.messages.AuthenticateRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Obtains and caches the user's auth token. Thread-safe. */
final class Login {
    /** Limits how often timeouts trigger a new login, because the cluster must hash the password for each login. */
    private static final Duration MIN_RENEWAL_INTERVAL = Duration.ofSeconds(30);

    /** How long a request waits for a login at another member, which may hang, before it logs in at its own. */
    private static final Duration MAX_SHARED_WAIT = Duration.ofSeconds(2);

    /** How long a password that has worked is not sent after a rejection. Its user may be added again. */
    private static final Duration REJECTION_PAUSE = Duration.ofSeconds(5);

    private final Optional<Credentials> user;
    private final PasswordGuard guard;
    private final V3Transport transport;
    private final Scheduler clock;

    /**
     * Used instead of {@code synchronized}, so that a request can be interrupted while it waits for another request's
     * login.
     */
    private final ReentrantLock lock = new ReentrantLock();

    /** Allows one login at a time at each member. Taken before {@link #lock}. */
    private final Map<Endpoint, ReentrantLock> memberLocks = new ConcurrentHashMap<>();

    /** Why the last login at each member has failed. The requests that have waited for it share that failure. */
    private final Map<Endpoint, Exception> lastFailures = new ConcurrentHashMap<>();

    private Optional<String> token = Optional.empty();
    private boolean isNeeded = true;
    private boolean hasWorked;
    private Optional<GrpcException> rejection = Optional.empty();
    private long rejectedNanos;
    private long nextRenewalNanos;

    Login(Optional<Credentials> user, PasswordGuard guard, V3Transport transport, Scheduler clock) {
        this.guard = guard;
        this.clock = clock;
        this.nextRenewalNanos = clock.nanoTime();
        this.user = user;
        this.transport = transport;
    }

    /**
     * Returns the user's token, logging in if necessary. Returns empty if there are no credentials or authentication is
     * disabled. A rejected password is sent again only if it has worked before.
     */
    Optional<String> token(Endpoint endpoint) throws IOException, GrpcException, InterruptedException {
        if (user.isPresent() && guard.isOtherCluster(endpoint)) {
            // With a token, that cluster may not respond at all. See renewAfterTimeout.
            guard.check(endpoint, GuestIdentity.read(transport, endpoint));
        }
        synchronized (this) {
            if (!needsLogin()) {
                return token;
            }
        }
        ReentrantLock memberLock = memberLocks.computeIfAbsent(endpoint, _ -> new ReentrantLock());
        Exception earlier = lastFailures.get(endpoint);
        memberLock.lockInterruptibly();
        try {
            var _ = clock.await(
                    MAX_SHARED_WAIT,
                    nanos -> lock.tryLock(nanos, TimeUnit.NANOSECONDS) ? Optional.of(true) : Optional.empty());
            synchronized (this) {
                if (!needsLogin()) {
                    return token;
                }
            }
            Exception last = lastFailures.get(endpoint);
            return switch (Objects.equals(last, earlier) ? null : last) {
                case GrpcException failure -> throw failure;
                case NoResponseException failure -> throw failure;
                case null, default -> authenticate(endpoint, user.orElseThrow());
            };
        } catch (GrpcException | NoResponseException failure) {
            lastFailures.put(endpoint, failure);
            throw failure;
        } finally {
            if (lock.isHeldByCurrentThread()) {
                lock.unlock();
            }
            memberLock.unlock();
        }
    }

    synchronized boolean hasToken() {
        return token.isPresent();
    }

    /** Whether the next request must log in first. */
    synchronized boolean isPending() {
        return token.isEmpty() && user.isPresent() && isNeeded;
    }

    private boolean needsLogin() throws GrpcException {
        if (hasWorked && clock.since(rejectedNanos).compareTo(REJECTION_PAUSE) >= 0) {
            rejection = Optional.empty();
        }
        if (rejection.isPresent()) {
            throw rejection.get();
        }
        return isPending();
    }

    /**
     * Logs in again after a request timed out, because a stale token can cause timeouts. A token contains a Raft index.
     * A cluster that was restored from an older snapshot waits to reach that index instead of rejecting the token.
     *
     * <p>If the login fails, for example without a quorum, the old token is kept. Other requests use it
     * meanwhile, because this member may hang.
     *
     * @throws OtherClusterException if that is why the request has timed out
     */
    void renewAfterTimeout(Endpoint endpoint) throws OtherClusterException, InterruptedException {
        synchronized (this) {
            if (token.isEmpty() || rejection.isPresent() || clock.nanoTime() - nextRenewalNanos < 0) {
                return;
            }
            nextRenewalNanos = clock.nanoTime() + MIN_RENEWAL_INTERVAL.toNanos();
        }
        try {
            var _ = authenticate(endpoint, user.orElseThrow());
        } catch (OtherClusterException other) {
            throw other;
        } catch (IOException | GrpcException _) {
            // Ignore the failed login: the caller reports the timeout of its original request.
        }
    }

    private Optional<String> authenticate(Endpoint endpoint, Credentials credentials)
            throws IOException, GrpcException, InterruptedException {
        if (guard.isActive()) {
            guard.check(endpoint, GuestIdentity.read(transport, endpoint));
        }
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(credentials.user())
                .setPassword(credentials.password())
                .build();
        try {
            return store(Optional.of(transport
                    .call(endpoint, V3Method.AUTHENTICATE, request, Optional.empty(), () -> {})
                    .getToken()));
        } catch (GrpcException e) {
            if (e.is(FailureCause.WRONG_PASSWORD) || e.is(FailureCause.PASSWORDLESS_USER)) {
                reject(e);
            }
            if (!e.is(FailureCause.AUTH_DISABLED)) {
                throw e;
            }
            return store(Optional.empty());
        }
    }

    private synchronized void reject(GrpcException failure) {
        rejection = Optional.of(failure);
        rejectedNanos = clock.nanoTime();
    }

    private synchronized Optional<String> store(Optional<String> issued) {
        hasWorked |= issued.isPresent();
        token = issued;
        isNeeded = issued.isPresent();
        return issued;
    }

    /**
     * Whether the error means that the token is no longer valid. That happens when the token expires, or when users or
     * roles change.
     */
    boolean isOutdated(GrpcException error) {
        return user.isPresent()
                && (error.status() == GrpcException.UNAUTHENTICATED
                        || error.is(FailureCause.OUTDATED_TOKEN)
                        || error.is(FailureCause.NO_USER));
    }

    /** Forgets an outdated token. If many concurrent requests report the same one, the user logs in only once. */
    synchronized void forget(Optional<String> outdated) {
        if (token.equals(outdated)) {
            token = Optional.empty();
            isNeeded = true;
        }
    }
}
