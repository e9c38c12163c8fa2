package io.e3fx.node.api.v3;

import io.e3fx.node.machine.StateListener.Login;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3User;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the auth tokens of etcd's type "simple". Logins go through the Raft log, so every member knows every token. A
 * token expires a fixed time after its last use on this member, or when its user's password changes. Thread-safe.
 *
 * <p>As in etcd, a token ends with the Raft index of its login. A lagging member can therefore detect that it has not
 * applied the login yet.
 */
final class AuthTokens {

    /** The maximum number of tokens; adding another evicts the least recently used one. */
    private static final int MAX_TOKENS = 10_000;

    /**
     * The logins, least recently used first. The map key is the token without its Raft index suffix. Guarded by this.
     */
    private final Map<String, Login> logins = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Login> eldest) {
            return size() > MAX_TOKENS;
        }
    };

    /** The Raft index up to which all logins have been added. */
    private volatile long raftIndex;

    /** Formats a token for the client by appending its Raft index. */
    static String text(String token, long raftIndex) {
        return token + "." + raftIndex;
    }

    /** Adds the logins applied up to {@code newRaftIndex}. */
    void add(Iterable<Login> newLogins, long newRaftIndex) {
        for (Login login : newLogins) {
            synchronized (this) {
                logins.put(login.command().token(), login);
            }
        }
        raftIndex = newRaftIndex;
    }

    /** Returns whether the token was issued at a Raft index that this member has not applied yet. */
    boolean isAhead(String text) {
        int dot = text.indexOf('.');
        try {
            return dot >= 0 && Long.parseLong(text, dot + 1, text.length(), 10) > raftIndex;
        } catch (NumberFormatException e) {
            return false; // Not a simple token, which ends in a Raft index.
        }
    }

    /** Returns the user of a valid token and resets the token's TTL. */
    synchronized Optional<V3User> user(String text, AuthStore auth, Instant now, Duration ttl) {
        String token = text.substring(0, Math.max(0, text.indexOf('.')));
        Login login = logins.get(token);
        if (login == null || !now.isBefore(login.at().plus(ttl))) {
            return Optional.empty();
        }
        logins.put(token, new Login(login.command(), now));
        Optional<V3PasswordHash> password = Optional.of(login.command().password());
        return auth.user(login.command().user()).filter(user -> user.password().equals(password));
    }

    /** Invalidates all tokens, as etcd does when auth is disabled. */
    synchronized void clear() {
        logins.clear();
    }
}
