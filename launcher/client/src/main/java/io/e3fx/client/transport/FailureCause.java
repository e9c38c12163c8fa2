package io.e3fx.client.transport;

import java.util.List;
import java.util.Locale;

/**
 * What made a request fail. A failure is classified once, where it enters the client: a server's error by {@link #ofServerText}, and an exception of the network by {@link FailureText#causeOf}. Other code decides by this type, and only prints the message.
 */
public enum FailureCause {
    // Keys and leases
    EMPTY_KEY(Outcome.REJECTED, "key is not provided"),
    KEY_NOT_FOUND(Outcome.REJECTED, "etcdserver: key not found"),
    INVALID_REQUEST(
            Outcome.REJECTED,
            "value is provided",
            "lease is provided",
            "invalid sort option",
            "invalid client api version"),
    TOO_MANY_OPS(Outcome.REJECTED, "too many operations"),
    DUPLICATE_KEY(Outcome.REJECTED, "duplicate key given"),
    REQUEST_TOO_LARGE(Outcome.REJECTED, "request is too large", "larger than max"),
    TOO_MANY_REQUESTS(Outcome.REJECTED, "too many requests"),
    COMPACTED(Outcome.REJECTED, "has been compacted"),
    FUTURE_REVISION(Outcome.REJECTED, "future revision"),
    /** Unlike other rejected requests, the write that has crossed the quota is applied. */
    NO_SPACE(Outcome.REJECTED, "database space exceeded"),
    CORRUPT(Outcome.REJECTED, "corrupt cluster"),
    WATCH_CANCELLED(Outcome.REJECTED, "watch canceled"),
    LEASE_NOT_FOUND(Outcome.REJECTED, "lease not found"),
    LEASE_EXISTS(Outcome.REJECTED, "lease already exists"),
    TTL_TOO_LARGE(Outcome.REJECTED, "too large lease ttl"),

    // Membership
    MEMBER_CONFLICT(
            Outcome.REJECTED,
            "member id already exist",
            "peer urls already exists",
            "member not found",
            "can only promote a learner member"),
    TOO_FEW_STARTED_MEMBERS(Outcome.REJECTED, "not enough started members"),
    UNHEALTHY_CLUSTER(Outcome.REJECTED, "unhealthy cluster"),
    INVALID_PEER_URLS(Outcome.REJECTED, "member urls are invalid"),
    LEARNER_NOT_READY(Outcome.REJECTED, "can only promote a learner member which is in sync"),
    TOO_MANY_LEARNERS(Outcome.REJECTED, "too many learner members"),
    /** A learner serves only status requests and serializable reads. */
    LEARNER(Outcome.REJECTED, "not supported for learner"),
    NOT_LEADER(Outcome.REJECTED, "not leader"),
    BAD_TRANSFEREE(Outcome.REJECTED, "bad leader transferee"),
    INVALID_DOWNGRADE_VERSION(Outcome.REJECTED, "downgrade target version"),
    DOWNGRADE_CONFLICT(Outcome.REJECTED, "downgrade job", "not found during downgrade"),

    // Users and roles
    /** Denied by etcd's roles, and not by a proxy or by the member's file system. */
    PERMISSION_DENIED(Outcome.REJECTED, "etcdserver: permission denied", "auth: permission denied"),
    NO_USER(Outcome.REJECTED, "user name is empty"),
    WRONG_PASSWORD(Outcome.REJECTED, "authentication failed"),
    /** The user was added with {@code --no-password}, so only a client certificate authenticates it. */
    PASSWORDLESS_USER(Outcome.REJECTED, "password was given for no password user"),
    /** The token has expired, or predates a change of users or roles. */
    OUTDATED_TOKEN(Outcome.REJECTED, "invalid auth token", "revision of auth store is old"),
    AUTH_DISABLED(Outcome.REJECTED, "authentication is not enabled"),
    NO_ROOT_USER(Outcome.REJECTED, "root user does not exist", "no root user"),
    NO_ROOT_ROLE(Outcome.REJECTED, "root user does not have"),
    ROOT_REQUIRED(Outcome.REJECTED, "invalid auth management"),
    NAME_EXISTS(Outcome.REJECTED, "already exists"),
    ACCOUNT_NOT_FOUND(Outcome.REJECTED, "name not found", "is not granted to the", "no such user", "no such role"),
    EMPTY_ROLE(Outcome.REJECTED, "role name is empty"),
    EMPTY_PERMISSION(Outcome.REJECTED, "permission not given"),

    // The state of the member
    NO_LEADER(Outcome.UNKNOWN, "no leader"),
    LEADER_CHANGED(Outcome.UNKNOWN, "leader changed"),
    SERVER_TIMEOUT(Outcome.UNKNOWN, "request timed out"),
    SERVER_STOPPED(Outcome.UNKNOWN, "server stopped"),
    NOT_CAPABLE(Outcome.UNKNOWN, "not capable"),
    REQUEST_CANCELLED(Outcome.UNKNOWN, "request canceled"),
    CONTEXT_CANCELLED(Outcome.UNKNOWN, "context canceled"),
    DEADLINE_EXCEEDED(Outcome.UNKNOWN, "deadline exceeded"),
    CLUSTER_ID_MISMATCH(Outcome.UNKNOWN, "cluster id mismatch"),
    /** An error with an unknown message, whose gRPC status does not blame the request. */
    SERVER_FAULT(Outcome.UNKNOWN),
    /** The server does not have the gRPC method. */
    UNIMPLEMENTED(Outcome.REJECTED),

    // The connection
    UNKNOWN_HOST(Outcome.NOT_SENT),
    CONNECTION_REFUSED(Outcome.NOT_SENT),
    /** macOS reports no route to the host, as it does without the Local Network permission. */
    NO_ROUTE_ON_MAC(Outcome.UNKNOWN),
    TUNNEL_FAILED(Outcome.NOT_SENT),
    EMPTY_ISSUER(Outcome.NOT_SENT),
    NO_HTTP2(Outcome.NOT_SENT),
    /** Only other members respond at the member's address. */
    OTHER_MEMBER(Outcome.NOT_SENT),
    /** The HTTP/2 connection is ending or has no free stream, and the server has not processed the request. */
    STREAM_REFUSED(Outcome.NOT_SENT),
    STREAM_RESET(Outcome.UNKNOWN),
    CONNECTION_CLOSED(Outcome.UNKNOWN),
    /** A proxy selects a member for each request, so another member may have executed it. */
    PER_REQUEST_PROXY(Outcome.UNKNOWN),

    // The limits of the client and the API
    RESPONSE_TOO_LARGE(Outcome.REJECTED),
    BINARY_UNSUPPORTED(Outcome.NOT_SENT),
    DIRECTORY_TTL_UNSUPPORTED(Outcome.REJECTED),
    /** In v2, an ancestor of the path is a key. */
    BELOW_KEY(Outcome.REJECTED),

    OTHER(Outcome.UNKNOWN);

    /** What a cause proves about the request. */
    public enum Outcome {
        NOT_SENT,
        REJECTED,
        /** The request may have been executed, unless its status or the time of the failure rules that out. */
        UNKNOWN
    }

    /** An exception that knows its cause. */
    public interface Classified {
        FailureCause failureCause();
    }

    private final Outcome outcome;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> phrases;

    FailureCause(Outcome outcome, String... phrases) {
        this.outcome = outcome;
        this.phrases = List.of(phrases);
    }

    public Outcome outcome() {
        return outcome;
    }

    /**
     * Classifies a server's error message by the longest phrase that it contains. The gRPC status cannot tell: many errors share one, some have changed between releases, and {@code etcd grpc-proxy} replaces them with UNKNOWN.
     */
    public static FailureCause ofServerText(String message) {
        String text = message.toLowerCase(Locale.ROOT);
        FailureCause found = OTHER;
        int longest = 0;
        for (FailureCause cause : values()) {
            for (String phrase : cause.phrases) {
                if (phrase.length() > longest && text.contains(phrase)) {
                    found = cause;
                    longest = phrase.length();
                }
            }
        }
        return found;
    }
}
