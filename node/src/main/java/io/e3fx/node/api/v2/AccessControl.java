package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.auth.BasicCredentials;
import io.e3fx.node.api.http.auth.RootCheck;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests while auth is enabled (recorded case auth-flow). Thread-safe and non-blocking.
 *
 * <p>As in etcd, the member that receives a request checks it once, against its own applied state. A revoked permission
 * therefore works until that member has applied the revocation. A write is not checked again when it is applied. A
 * running watch is unaffected by permission changes.
 */
final class AccessControl {
    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);
    private static final String INSUFFICIENT = "Insufficient credentials";
    private static final StoreError UNAUTHORIZED = new StoreError(V2ErrorCode.UNAUTHORIZED, Bytes.of(INSUFFICIENT), 0);
    private static final String BUSY = "too many pending password checks";

    private final Consensus consensus;
    private final Passwords passwords;
    private final RootCheck v3Root;
    private final V2Api.Availability availability;

    AccessControl(Consensus consensus, Passwords passwords, V2Api.Availability availability) {
        this.consensus = consensus;
        this.passwords = passwords;
        this.v3Root = new RootCheck(EtcdApi.V3, this::checkV3Password);
        this.availability = availability;
    }

    /** The permission that a request requires. */
    private sealed interface Requirement {
        record KeyAccess(AccessRequest access) implements Requirement {}

        record RootRole() implements Requirement {}
    }

    /** Whether keys can be accessed without any check. */
    boolean areKeysOpen() {
        State state = consensus.applied().state();
        return !state.v2().auth().isEnabled() && !keysRequireV3Root(state);
    }

    boolean keysRequireV3Root(State state) {
        return availability == V2Api.Availability.SERVED && EtcdApi.V2.isUnprotected(state);
    }

    /**
     * Runs {@code granted} if the caller has the requested access to the key; otherwise responds with 401 and error
     * 110.
     */
    void requireKey(ServerExchange exchange, AccessRequest access, Runnable granted) {
        State state = consensus.applied().state();
        if (keysRequireV3Root(state)) {
            var denial = new StoreError(V2ErrorCode.UNAUTHORIZED, Bytes.of(INSUFFICIENT + ": " + v3Root.denial()), 0);
            requireV3Root(exchange, state, () -> ErrorResponse.send(exchange, denial), granted);
        } else {
            require(exchange, state.v2().auth(), new Requirement.KeyAccess(access), granted);
        }
    }

    /** Runs {@code granted} if the caller has the root role; otherwise responds with 401 and a message. */
    void requireRoot(ServerExchange exchange, Runnable granted) {
        require(exchange, auth(), new Requirement.RootRole(), granted);
    }

    /** Like {@link #requireRoot}, but if auth is enabled for v3 and not for v2, requires a v3 root user instead. */
    void requireClusterRoot(ServerExchange exchange, Runnable granted) {
        State state = consensus.applied().state();
        if (EtcdApi.V2.isUnprotected(state)) {
            requireV3Root(
                    exchange,
                    state,
                    () -> exchange.respondMessage(401, INSUFFICIENT + ": " + v3Root.denial()),
                    granted);
        } else {
            requireRoot(exchange, granted);
        }
    }

    /**
     * Like {@link #requireClusterRoot}, but the caller must send a name and password. If auth is disabled for both v2
     * and v3, every caller is denied.
     */
    void requireRootUser(ServerExchange exchange, Runnable granted) {
        State state = consensus.applied().state();
        boolean hasPassword = BasicCredentials.of(exchange) instanceof BasicCredentials.Basic;
        if (hasPassword && EtcdApi.V2.isUnprotected(state)) {
            requireV3Root(exchange, state, () -> deny(exchange, new Requirement.RootRole()), granted);
        } else if (hasPassword && state.v2().auth().isEnabled()) {
            requireRoot(exchange, granted);
        } else {
            deny(exchange, new Requirement.RootRole());
        }
    }

    private void requireV3Root(ServerExchange exchange, State state, Runnable denied, Runnable granted) {
        exchange.whenDone(
                v3Root.isRoot(state, BasicCredentials.of(exchange), exchange.certificateUser()),
                isRoot -> {
                    if (isRoot) {
                        granted.run();
                    } else {
                        denied.run();
                    }
                },
                failure -> respondFailure(exchange, failure));
    }

    /** Uses the cache of v2's logins, because a v2 client sends its password with every request. */
    private CompletableFuture<Boolean> checkV3Password(BasicCredentials.Basic login, String hash) {
        return passwords.checkUnlessCached(auth(), login.user(), hash, login.password());
    }

    private Auth auth() {
        return consensus.applied().state().v2().auth();
    }

    private void require(ServerExchange exchange, Auth auth, Requirement requirement, Runnable granted) {
        if (!auth.isEnabled()) {
            granted.run();
            return;
        }
        switch (BasicCredentials.of(exchange)) {
            case BasicCredentials.None() -> {
                // A caller whose certificate matches no user is a guest.
                Optional<V2User> certified = exchange.certificateUser().flatMap(auth::user);
                certified.ifPresent(user -> authenticated(exchange, user));
                boolean allowed = certified
                        .map(user -> allows(auth, user, requirement))
                        .orElseGet(() -> allowsGuest(auth, requirement));
                finish(exchange, requirement, allowed, granted);
            }
            case BasicCredentials.Malformed() -> deny(exchange, requirement);
            case BasicCredentials.Basic basic -> {
                Optional<V2User> user = auth.user(basic.user());
                if (user.isEmpty()) {
                    deny(exchange, requirement);
                } else if (passwords.isVerified(auth, user.get(), basic.password())) {
                    authenticated(exchange, user.get());
                    finish(exchange, requirement, allows(auth, user.get(), requirement), granted);
                } else {
                    check(exchange, requirement, new Claim(auth, user.get(), basic.password()), granted);
                }
            }
        }
    }

    /** The user that a caller claims to be, not yet verified. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Claim(Auth auth, V2User user, byte[] password) {}

    private void check(ServerExchange exchange, Requirement requirement, Claim claim, Runnable granted) {
        exchange.whenDone(
                passwords.check(claim.auth(), claim.user(), claim.password()),
                isCorrect -> {
                    if (isCorrect) {
                        authenticated(exchange, claim.user());
                    }
                    finish(exchange, requirement, isCorrect && stillAllows(claim.user(), requirement), granted);
                },
                failure -> respondFailure(exchange, failure));
    }

    /**
     * Returns whether the user still has access after the password check. That check is asynchronous, so the user's
     * password or roles may have changed while it ran.
     */
    private boolean stillAllows(V2User verified, Requirement requirement) {
        Auth auth = auth();
        return !auth.isEnabled()
                || auth.user(verified.name())
                        .filter(user -> user.password().equals(verified.password()))
                        .filter(user -> allows(auth, user, requirement))
                        .isPresent();
    }

    private static boolean allows(Auth auth, V2User user, Requirement requirement) {
        return switch (requirement) {
            case Requirement.KeyAccess(AccessRequest access) -> auth.allows(user, access);
            case Requirement.RootRole() -> user.hasRootRole();
        };
    }

    private static boolean allowsGuest(Auth auth, Requirement requirement) {
        return switch (requirement) {
            case Requirement.KeyAccess(AccessRequest access) -> auth.allowsGuest(access);
            case Requirement.RootRole() -> false;
        };
    }

    private static void authenticated(ServerExchange exchange, V2User user) {
        exchange.recorded().ifPresent(call -> call.authenticated(user.name()));
    }

    private static void finish(ServerExchange exchange, Requirement requirement, boolean allowed, Runnable granted) {
        if (allowed) {
            granted.run();
        } else {
            deny(exchange, requirement);
        }
    }

    private static void deny(ServerExchange exchange, Requirement requirement) {
        LOG.debug("not authorized: {} {}", exchange.method(), exchange.target().path());
        switch (requirement) {
            case Requirement.KeyAccess _ -> ErrorResponse.send(exchange, UNAUTHORIZED);
            case Requirement.RootRole _ -> exchange.respondMessage(401, INSUFFICIENT);
        }
    }

    /** Responds to a failure to check or hash a password. */
    static void respondFailure(ServerExchange exchange, Throwable failure) {
        if (failure instanceof RejectedExecutionException) {
            exchange.respondMessage(503, BUSY);
        } else {
            exchange.fail(failure);
        }
    }
}
