package io.e3fx.app.page;

import io.e3fx.app.session.Problem;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.launcher.client.Endpoint;
import java.time.Instant;
import java.util.Optional;

/**
 * Whether the page follows the cluster. Immutable.
 *
 * @param state whether the page follows the cluster
 * @param endpoint the member that is, or was, read from
 * @param etcdIndex the newest change that is shown
 * @param since the beginning of a break; absent while there is none
 * @param problem the reason of the break
 */
public record ConnectionStatus(
        State state, Optional<Endpoint> endpoint, long etcdIndex, Optional<Instant> since, Optional<Problem> problem) {

    /** Whether the page follows the cluster. */
    public enum State {
        CONNECTING,
        LIVE,
        STALE
    }

    /** The status before the first answer. */
    public static final ConnectionStatus CONNECTING =
            new ConnectionStatus(State.CONNECTING, Optional.empty(), 0, Optional.empty(), Optional.empty());

    /** Whether another cluster answers where this one was. */
    public boolean isOfOtherCluster() {
        return problem.filter(Problem.OtherCluster.class::isInstance).isPresent();
    }

    /** Whether the cluster requires a user, or has rejected the password. */
    public boolean needsLogin() {
        return problem.filter(Problem::needsLogin).isPresent();
    }

    /** The status after this update. */
    public ConnectionStatus after(WatchUpdate update) {
        return switch (update) {
            case WatchUpdate.Live live ->
                new ConnectionStatus(
                        State.LIVE, Optional.of(live.endpoint()), live.etcdIndex(), Optional.empty(), Optional.empty());
            case WatchUpdate.Changed changed ->
                new ConnectionStatus(state, endpoint, changed.event().node().modifiedIndex(), since, problem);
            case WatchUpdate.Reload reload -> new ConnectionStatus(state, endpoint, reload.etcdIndex(), since, problem);
            case WatchUpdate.Stale stale ->
                new ConnectionStatus(
                        State.STALE,
                        endpoint,
                        etcdIndex,
                        Optional.of(since.orElse(stale.since())),
                        Optional.of(stale.problem()));
        };
    }
}
