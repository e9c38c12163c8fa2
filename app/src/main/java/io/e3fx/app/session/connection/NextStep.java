package io.e3fx.app.session.connection;

import io.e3fx.app.session.v2.V2ErrorTexts;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The suggested remedy for an etcd error. Each constant's UI text has the resource key {@code problem.step.NAME}. */
enum NextStep {
    ENTER_KEY("key is not provided"),
    CREATE_KEY("etcdserver: key not found"),
    FIX_REQUEST("value is provided", "lease is provided", "invalid sort option", "invalid client api version"),
    FIX_REFRESH,
    SPLIT_TRANSACTION("too many operations in txn"),
    REMOVE_DUPLICATE("duplicate key given"),
    NEWER_REVISION("has been compacted"),
    OLDER_REVISION("is a future revision"),
    FREE_SPACE("database space exceeded"),
    NEW_LEASE("lease not found"),
    OTHER_LEASE_ID("lease already exists"),
    SHORTER_TTL("too large lease ttl"),
    RECONNECT("watch canceled"),
    CHECK_MEMBERS(
            "member id already exist",
            "peer urls already exists",
            "member not found",
            "can only promote a learner member"),
    START_MEMBERS("not enough started members", "unhealthy cluster", "no leader"),
    FIX_PEER_URLS("member urls are invalid"),
    AWAIT_LEARNER("can only promote a learner member which is in sync"),
    REDUCE_LEARNERS("too many learner members"),
    CHECK_CLUSTER("cluster id mismatch"),
    SMALLER_REQUEST("request is too large", "message larger than max"),
    SLOW_DOWN("too many requests"),
    CREATE_ROOT("root user does not", "no root user"),
    OTHER_NAME("already exists"),
    CHECK_ACCOUNTS("name not found", "is not granted to the", "no such user", "no such role"),
    ENTER_ROLE("role name is empty"),
    ENTER_PERMISSION("permission not given"),
    ENABLE_AUTH("authentication is not enabled"),
    SIGN_IN_AGAIN("invalid auth token", "revision of auth store is old"),
    KEEP_ROOT("invalid auth management"),
    ASK_LEADER("not leader"),
    AWAIT_ELECTION("leader changed"),
    UPGRADE("not capable"),
    OTHER_MEMBER("server stopped", "not supported for learner"),
    CHECK_OUTCOME("request timed out", "request canceled", "deadline exceeded"),
    REPLACE_MEMBER("corrupt cluster"),
    OTHER_TRANSFEREE("bad leader transferee"),
    FIX_DOWNGRADE_VERSION("downgrade target version"),
    CHECK_DOWNGRADE("downgrade job", "not found during downgrade"),
    USE_V3("cannot store binary"),
    SET_TTL_ON_KEYS("a ttl only on keys", "cannot change the ttl of a directory"),
    /** The fallback for errors that have no specific remedy. */
    READ_LOG;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> phrases;

    NextStep(String... phrases) {

        this.phrases = List.of(phrases);
    }

    /**
     * Returns the remedy for an error. Looks it up by the error's message first, because the message is more specific
     * than the error code.
     */
    static NextStep of(EtcdError error) {
        return of(error.message())
                .or(() -> V2ErrorTexts.nextStep(error).map(NextStep::valueOf))
                .orElse(error.is(EtcdException.Reason.COMPACTED) ? NEWER_REVISION : READ_LOG);
    }

    /**
     * Returns the remedy for an error message. Each constant lists phrases that identify its errors. If the message
     * contains several of these phrases, the longest one decides.
     */
    static Optional<NextStep> of(String message) {
        String lower = message.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(step -> step.matchLength(lower) > 0)
                .max(Comparator.comparingInt(step -> step.matchLength(lower)));
    }

    private int matchLength(String message) {
        return phrases.stream()
                .filter(message::contains)
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    String messageKey() {
        return "problem.step." + name();
    }
}
