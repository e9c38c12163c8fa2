package io.e3fx.app.session;

import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The suggested remedy for an etcd error. The text of each is {@code problem.step.NAME}. */
enum NextStep {
    ENTER_KEY(Set.of(), "key is not provided"),
    CREATE_KEY(Set.of(), "etcdserver: key not found"),
    FIX_REQUEST(
            Set.of(106, 200, 201, 202, 203, 204, 205, 206, 207, 208, 209, 210, 403, 404),
            "value is provided",
            "lease is provided",
            "invalid sort option",
            "invalid client api version"),
    FIX_REFRESH(Set.of(211, 212)),
    SPLIT_TRANSACTION(Set.of(), "too many operations in txn"),
    REMOVE_DUPLICATE(Set.of(), "duplicate key given"),
    NEWER_REVISION(Set.of(ErrorCode.EVENT_INDEX_CLEARED), "has been compacted"),
    OLDER_REVISION(Set.of(), "is a future revision"),
    FREE_SPACE(Set.of(), "database space exceeded"),
    NEW_LEASE(Set.of(), "lease not found"),
    OTHER_LEASE_ID(Set.of(), "lease already exists"),
    SHORTER_TTL(Set.of(), "too large lease ttl"),
    RECONNECT(Set.of(400), "watch canceled"),
    CHECK_MEMBERS(
            Set.of(103, 109),
            "member id already exist",
            "peer urls already exists",
            "member not found",
            "can only promote a learner member"),
    START_MEMBERS(Set.of(), "not enough started members", "unhealthy cluster", "no leader"),
    FIX_PEER_URLS(Set.of(), "member urls are invalid"),
    AWAIT_LEARNER(Set.of(), "can only promote a learner member which is in sync"),
    REDUCE_LEARNERS(Set.of(), "too many learner members"),
    CHECK_CLUSTER(Set.of(), "cluster id mismatch"),
    SMALLER_REQUEST(Set.of(), "request is too large", "message larger than max"),
    SLOW_DOWN(Set.of(), "too many requests"),
    CREATE_ROOT(Set.of(), "root user does not", "no root user"),
    OTHER_NAME(Set.of(), "already exists"),
    CHECK_ACCOUNTS(Set.of(), "name not found", "is not granted to the", "no such user", "no such role"),
    ENTER_ROLE(Set.of(), "role name is empty"),
    ENTER_PERMISSION(Set.of(), "permission not given"),
    ENABLE_AUTH(Set.of(), "authentication is not enabled"),
    SIGN_IN_AGAIN(Set.of(), "invalid auth token", "revision of auth store is old"),
    KEEP_ROOT(Set.of(), "invalid auth management"),
    ASK_LEADER(Set.of(), "not leader"),
    AWAIT_ELECTION(Set.of(ErrorCode.RAFT_INTERNAL, 301), "leader changed"),
    UPGRADE(Set.of(), "not capable"),
    OTHER_MEMBER(Set.of(402, 500), "server stopped", "not supported for learner"),
    CHECK_OUTCOME(Set.of(), "request timed out", "request canceled", "deadline exceeded"),
    REPLACE_MEMBER(Set.of(), "corrupt cluster"),
    OTHER_TRANSFEREE(Set.of(), "bad leader transferee"),
    FIX_DOWNGRADE_VERSION(Set.of(), "downgrade target version"),
    CHECK_DOWNGRADE(Set.of(), "downgrade job", "not found during downgrade"),
    USE_V3(Set.of(), "cannot store binary"),
    /** For errors that no other step matches. */
    READ_LOG(Set.of());

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Integer> v2Codes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> phrases;

    NextStep(Set<Integer> v2Codes, String... phrases) {
        this.v2Codes = v2Codes;
        this.phrases = List.of(phrases);
    }

    /**
     * Returns the step for an error. The message takes precedence, because the client gives several v3 errors the same
     * v2 code.
     */
    static NextStep of(EtcdError error) {
        return of(error.message())
                .or(() -> Stream.of(values())
                        .filter(step -> step.v2Codes.stream().anyMatch(error::is))
                        .findFirst())
                .orElse(READ_LOG);
    }

    /** The step with the longest phrase that the message contains. */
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

    String text() {
        return "problem.step." + name();
    }
}
