package io.e3fx.app.session;

import io.e3fx.launcher.client.Attempt;
import io.e3fx.launcher.client.ClusterIdentity.Rollback;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.OutcomeUnknownException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.launcher.client.UnexpectedReplyException;
import java.util.Set;
import java.util.stream.Collectors;

/** Why a request failed, by what can be done about it. Immutable. */
public sealed interface Problem {

    /** The technical part, for people who want it: addresses and what they answered. */
    String details();

    /** A member refused by the rules of the API. */
    record Refused(EtcdError error) implements Problem {
        @Override
        public String details() {
            return error.toString();
        }
    }

    /** No member could be reached; surely nothing was changed. */
    record Unreachable(String details) implements Problem {}

    /** Members answer, but no majority of them is in touch, so the cluster can not decide; surely nothing was changed. */
    record NoQuorum(String details) implements Problem {}

    /** Another cluster than that of the connection answers; surely nothing was changed. */
    record OtherCluster(String details) implements Problem {}

    /** The cluster is at an earlier index than before, as after a restore. The connection can no longer be used. */
    record RolledBack(Rollback rollback) implements Problem {
        @Override
        public String details() {
            return "the index was rolled back from " + rollback.fromIndex() + " to " + rollback.toIndex();
        }
    }

    /** Something answered, but not as the v2 API does. */
    record NotEtcd(int httpStatus, String details) implements Problem {}

    /** The app itself has thrown an exception. */
    record Defect(String details) implements Problem {}

    /** A write was sent and not answered: it may have happened. */
    record Unknown(String details) implements Problem {}

    /** What the exception of the client means here. */
    static Problem of(EtcdException exception) {
        return switch (exception) {
            case RefusedException refused -> new Refused(refused.error());
            case UnavailableException unavailable -> of(unavailable);
            case UnexpectedReplyException unexpected -> new NotEtcd(unexpected.httpStatus(), message(unexpected));
            case OutcomeUnknownException unknown -> new Unknown(message(unknown));
        };
    }

    private static Problem of(UnavailableException unavailable) {
        String details = message(unavailable);
        Set<Attempt.Kind> kinds =
                unavailable.attempts().stream().map(Attempt::kind).collect(Collectors.toSet());
        if (kinds.contains(Attempt.Kind.NO_QUORUM)) {
            return new NoQuorum(details);
        }
        return kinds.contains(Attempt.Kind.OTHER_CLUSTER) ? new OtherCluster(details) : new Unreachable(details);
    }

    /** Whether the cluster requires a user, or has rejected the password. */
    default boolean needsLogin() {
        return this instanceof Refused(EtcdError error) && error.needsLogin();
    }

    /** Whether the password is missing or wrong, or may be: the v2 API reports a missing permission in the same way. */
    default boolean mayNeedLogin() {
        return needsLogin() || (this instanceof Refused(EtcdError error) && error.isV2Unauthorized());
    }

    /** Whether the same request may soon succeed. */
    default boolean mayPass() {
        return this instanceof Unreachable || this instanceof NoQuorum;
    }

    private static String message(EtcdException exception) {
        String message = exception.getMessage();
        return message == null ? exception.getClass().getSimpleName() : message;
    }
}
