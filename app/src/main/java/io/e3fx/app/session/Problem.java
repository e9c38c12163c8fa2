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

/** The reason why a request failed, classified by its remedy. Immutable. */
public sealed interface Problem {

    /** Returns technical details, such as the addresses tried and their responses. */
    String details();

    /** A member rejected the request with an API error. */
    record Refused(EtcdError error) implements Problem {
        @Override
        public String details() {
            return error.toString();
        }
    }

    /** No member could be reached. Nothing was changed. */
    record Unreachable(String details) implements Problem {}

    /** Members respond, but the cluster has no quorum. Nothing was changed. */
    record NoQuorum(String details) implements Problem {}

    /** The response came from a different cluster than expected. Nothing was changed. */
    record OtherCluster(String details) implements Problem {}

    /** The cluster is at an earlier index than before, as after a restore. The connection can no longer be used. */
    record RolledBack(Rollback rollback) implements Problem {
        @Override
        public String details() {
            return "the index was rolled back from " + rollback.fromIndex() + " to " + rollback.toIndex();
        }
    }

    /** The server's response is not a valid etcd response. */
    record NotEtcd(int httpStatus, String details) implements Problem {}

    /** The app itself has thrown an exception. */
    record Defect(String details) implements Problem {}

    /** A write was sent but got no response, so it may have been applied. */
    record Unknown(String details) implements Problem {}

    /** Classifies a client exception. */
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
