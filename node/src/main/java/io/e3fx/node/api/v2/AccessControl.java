package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.BasicCredentials;
import io.e3fx.node.api.http.RootCheck;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.AccessRequest;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2User;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests while auth is enabled (case auth-flow). As in etcd, the receiving member decides from its own
 * applied state. A revoked permission therefore works until that member has applied the revocation, a write is not
 * checked again at apply time, and a running watch is unaffected by permission changes. Thread-safe and non-blocking.
 */
final class AccessControl {
    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);
    private static final String INSUFFICIENT = "Insufficient credentials";
    private static final StoreError UNAUTHORIZED = new StoreError(V2ErrorCode.UNAUTHORIZED, Bytes.of(INSUFFICIENT), 0);
    private static final String BUSY = "too many pending password checks";

    private final Consensus consensus;
    private final Passwords passwords;
    private final RootCheck v3Root;

    AccessControl(Consensus consensus, Passwords passwords) {
        this.consensus = consensus;
        this.passwords = passwords;
        this.v3Root = new RootCheck(EtcdApi.V3, passwords.bcrypt());
    }

    /** The permission that a request requires. */
    private sealed interface Demand {
        record OfKey(AccessRequest access) implements Demand {}

        record OfRoot() implements Demand {}
    }

    /** Returns whether auth is disabled. */
    boolean isOpen() {
        return !auth().isEnabled();
    }

    /**
     * Runs {@code granted} if the caller has the requested access to the key; otherwise responds with 401 and error
     * 110.
     */
    void requireKey(ServerExchange exchange, AccessRequest access, Runnable granted) {
        require(exchange, new Demand.OfKey(access), granted);
    }

    /** Runs {@code granted} if the caller has the root role; otherwise responds with 401 and a message. */
    void requireRoot(ServerExchange exchange, Runnable granted) {
        require(exchange, new Demand.OfRoot(), granted);
    }

    /** Like {@link #requireRoot}, but requires a v3 root user while only v3 has auth enabled. */
    void requireClusterRoot(ServerExchange exchange, Runnable granted) {
        State state = consensus.applied().state();
        if (EtcdApi.V2.isUnprotected(state)) {
            requireV3Root(exchange, state, INSUFFICIENT + ": " + v3Root.denial(), granted);
        } else {
            requireRoot(exchange, granted);
        }
    }

    /** Like {@link #requireClusterRoot}, but requires a name and password, and so denies everyone while no API has auth enabled. */
    void requireRootUser(ServerExchange exchange, Runnable granted) {
        State state = consensus.applied().state();
        boolean hasPassword = BasicCredentials.of(exchange) instanceof BasicCredentials.Basic;
        if (hasPassword && EtcdApi.V2.isUnprotected(state)) {
            requireV3Root(exchange, state, INSUFFICIENT, granted);
        } else if (hasPassword && !isOpen()) {
            requireRoot(exchange, granted);
        } else {
            deny(exchange, new Demand.OfRoot());
        }
    }

    private void requireV3Root(ServerExchange exchange, State state, String denial, Runnable granted) {
        exchange.whenDone(
                v3Root.isRoot(state, BasicCredentials.of(exchange), exchange.certifiedUser()),
                isRoot -> {
                    if (isRoot) {
                        granted.run();
                    } else {
                        exchange.answerMessage(401, denial);
                    }
                },
                failure -> answerFailure(exchange, failure));
    }

    private Auth auth() {
        return consensus.applied().state().v2().auth();
    }

    private void require(ServerExchange exchange, Demand demand, Runnable granted) {
        Auth auth = auth();
        if (!auth.isEnabled()) {
            granted.run();
            return;
        }
        switch (BasicCredentials.of(exchange)) {
            case BasicCredentials.None() -> {
                // A caller whose certificate matches no user is a guest.
                boolean allowed = exchange.certifiedUser()
                        .flatMap(auth::user)
                        .map(user -> allows(auth, user, demand))
                        .orElseGet(() -> allowsGuest(auth, demand));
                finish(exchange, demand, allowed, granted);
            }
            case BasicCredentials.Malformed() -> deny(exchange, demand);
            case BasicCredentials.Basic basic -> {
                Optional<V2User> user = auth.user(basic.user());
                if (user.isEmpty()) {
                    deny(exchange, demand);
                } else if (passwords.isVerified(auth, user.get(), basic.password())) {
                    finish(exchange, demand, allows(auth, user.get(), demand), granted);
                } else {
                    check(exchange, demand, new Claim(auth, user.get(), basic.password()), granted);
                }
            }
        }
    }

    /** The user that a caller claims to be, not yet verified. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Claim(Auth auth, V2User user, byte[] password) {}

    private void check(ServerExchange exchange, Demand demand, Claim claim, Runnable granted) {
        exchange.whenDone(
                passwords.check(claim.auth(), claim.user(), claim.password()),
                right -> finish(exchange, demand, right && allowsStill(claim.user(), demand), granted),
                failure -> answerFailure(exchange, failure));
    }

    /** Authorizes against the current state, which may have changed during the password check. */
    private boolean allowsStill(V2User verified, Demand demand) {
        Auth auth = auth();
        return !auth.isEnabled()
                || auth.user(verified.name())
                        .filter(user -> user.password().equals(verified.password()))
                        .filter(user -> allows(auth, user, demand))
                        .isPresent();
    }

    private static boolean allows(Auth auth, V2User user, Demand demand) {
        return switch (demand) {
            case Demand.OfKey(AccessRequest access) -> auth.allows(user, access);
            case Demand.OfRoot() -> user.hasRootRole();
        };
    }

    private static boolean allowsGuest(Auth auth, Demand demand) {
        return switch (demand) {
            case Demand.OfKey(AccessRequest access) -> auth.allowsGuest(access);
            case Demand.OfRoot() -> false;
        };
    }

    private static void finish(ServerExchange exchange, Demand demand, boolean allowed, Runnable granted) {
        if (allowed) {
            granted.run();
        } else {
            deny(exchange, demand);
        }
    }

    private static void deny(ServerExchange exchange, Demand demand) {
        LOG.debug("not authorized: {} {}", exchange.method(), exchange.target().path());
        switch (demand) {
            case Demand.OfKey _ -> ErrorAnswer.send(exchange, UNAUTHORIZED);
            case Demand.OfRoot _ -> exchange.answerMessage(401, INSUFFICIENT);
        }
    }

    /** Responds to a failure to check or hash a password. */
    static void answerFailure(ServerExchange exchange, Throwable failure) {
        if (failure instanceof RejectedExecutionException) {
            exchange.answerMessage(503, BUSY);
        } else {
            exchange.fail(failure);
        }
    }
}
