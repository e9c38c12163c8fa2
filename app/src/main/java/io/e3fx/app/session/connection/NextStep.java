package io.e3fx.app.session.connection;

import io.e3fx.app.session.v2.V2ErrorTexts;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.FailureCause;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The suggested remedy for an etcd error. Each constant's UI text has the resource key {@code problem.step.NAME}. */
enum NextStep {
    ENTER_KEY(FailureCause.EMPTY_KEY),
    CREATE_KEY(FailureCause.KEY_NOT_FOUND),
    FIX_REQUEST(FailureCause.INVALID_REQUEST),
    SPLIT_TRANSACTION(FailureCause.TOO_MANY_OPS),
    REMOVE_DUPLICATE(FailureCause.DUPLICATE_KEY),
    SMALLER_REQUEST(FailureCause.REQUEST_TOO_LARGE),
    SLOW_DOWN(FailureCause.TOO_MANY_REQUESTS),
    NEWER_REVISION(FailureCause.COMPACTED),
    OLDER_REVISION(FailureCause.FUTURE_REVISION),
    FREE_SPACE(FailureCause.NO_SPACE),
    REPLACE_MEMBER(FailureCause.CORRUPT),
    RECONNECT(FailureCause.WATCH_CANCELLED),
    NEW_LEASE(FailureCause.LEASE_NOT_FOUND),
    OTHER_LEASE_ID(FailureCause.LEASE_EXISTS),
    SHORTER_TTL(FailureCause.TTL_TOO_LARGE),
    CHECK_MEMBERS(FailureCause.MEMBER_CONFLICT),
    START_MEMBERS(FailureCause.TOO_FEW_STARTED_MEMBERS, FailureCause.UNHEALTHY_CLUSTER, FailureCause.NO_LEADER),
    FIX_PEER_URLS(FailureCause.INVALID_PEER_URLS),
    AWAIT_LEARNER(FailureCause.LEARNER_NOT_READY),
    REDUCE_LEARNERS(FailureCause.TOO_MANY_LEARNERS),
    OTHER_MEMBER(FailureCause.LEARNER, FailureCause.SERVER_STOPPED),
    ASK_LEADER(FailureCause.NOT_LEADER),
    OTHER_TRANSFEREE(FailureCause.BAD_TRANSFEREE),
    FIX_DOWNGRADE_VERSION(FailureCause.INVALID_DOWNGRADE_VERSION),
    CHECK_DOWNGRADE(FailureCause.DOWNGRADE_CONFLICT),
    SIGN_IN_AGAIN(FailureCause.OUTDATED_TOKEN),
    ENABLE_AUTH(FailureCause.AUTH_DISABLED),
    CREATE_ROOT(FailureCause.NO_ROOT_USER, FailureCause.NO_ROOT_ROLE),
    KEEP_ROOT(FailureCause.ROOT_REQUIRED),
    OTHER_NAME(FailureCause.NAME_EXISTS),
    CHECK_ACCOUNTS(FailureCause.ACCOUNT_NOT_FOUND),
    ENTER_ROLE(FailureCause.EMPTY_ROLE),
    ENTER_PERMISSION(FailureCause.EMPTY_PERMISSION),
    AWAIT_ELECTION(FailureCause.LEADER_CHANGED),
    CHECK_OUTCOME(FailureCause.SERVER_TIMEOUT, FailureCause.REQUEST_CANCELLED, FailureCause.DEADLINE_EXCEEDED),
    UPGRADE(FailureCause.NOT_CAPABLE),
    CHECK_CLUSTER(FailureCause.CLUSTER_ID_MISMATCH),
    USE_V3(FailureCause.BINARY_UNSUPPORTED),
    SET_TTL_ON_KEYS(FailureCause.DIRECTORY_TTL_UNSUPPORTED),
    FIX_REFRESH,
    /** The fallback for errors that have no specific remedy. */
    READ_LOG;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<FailureCause> causes;

    NextStep(FailureCause... causes) {
        this.causes = List.of(causes);
    }

    /** Returns the remedy for an error. Its cause comes first, because that is more specific than a v2 error code. */
    static NextStep of(EtcdError error) {
        return of(error.failureCause())
                .or(() -> V2ErrorTexts.nextStep(error).map(NextStep::valueOf))
                .orElse(error.is(EtcdException.Reason.COMPACTED) ? NEWER_REVISION : READ_LOG);
    }

    static Optional<NextStep> of(FailureCause cause) {
        return Stream.of(values()).filter(step -> step.causes.contains(cause)).findFirst();
    }

    String messageKey() {
        return "problem.step." + name();
    }
}
