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
 * The tokens that stand for users, as the log tells them to each member. They are valid for some time after their last use at this
 * member, and as long as the user has the password that they were given for. Thread-safe.
 *
 * <p>As etcd's simple tokens they end with a place in the log: a member that has not come so far can't know them yet.
 */
final class AuthTokens {

    /** The most tokens; beyond that the one that was used least recently goes. */
    private static final int MOST = 10_000;

    /** The logins by the part of their token before the dot, the least recently used first; guarded by this. */
    private final Map<String, Login> logins = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Login> eldest) {
            return size() > MOST;
        }
    };

    /** All tokens up to this place in the log are here. */
    private volatile long raftIndex;

    /** The token that the client gets, for a token of the log. */
    static String text(String token, long raftIndex) {
        return token + "." + raftIndex;
    }

    /** Takes in what the log says up to {@code newRaftIndex}. */
    void add(Iterable<Login> news, long newRaftIndex) {
        for (Login login : news) {
            synchronized (this) {
                logins.put(login.command().token(), login);
            }
        }
        raftIndex = newRaftIndex;
    }

    /** True for a token from a later place in the log than this member has come to. */
    boolean isAhead(String text) {
        int dot = text.indexOf('.');
        try {
            return dot >= 0 && Long.parseLong(text, dot + 1, text.length(), 10) > raftIndex;
        } catch (NumberFormatException e) {
            return false; // no token of ours
        }
    }

    /** The user of a token, which is valid for the whole time again from now on. */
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

    /** Forgets all tokens, as etcd does once authentication is disabled. */
    synchronized void clear() {
        logins.clear();
    }
}
