package io.e3fx.app.page;

import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Banner;
import io.e3fx.client.ClusterIdentity.Rollback;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RolledBackException;
import io.e3fx.client.transport.Endpoint;
import java.time.Instant;
import java.util.Optional;

/**
 * Whether the page is connected to the cluster and up to date. Immutable.
 *
 * @param endpoint the member that is, or was last, read from
 * @param etcdIndex the newest revision that is shown
 * @param since when the current outage began; empty if there is none
 * @param failure the cause of the outage
 */
public record ConnectionStatus(
        State state,
        Optional<Endpoint> endpoint,
        long etcdIndex,
        Optional<Instant> since,
        Optional<EtcdException> failure) {

    public enum State {
        CONNECTING,
        /** Connected, but missed changes are still arriving or being reloaded. */
        CATCHING_UP,
        LIVE,
        /** Connected, but only open keys and keys with notifications are watched. Visible rows are polled. */
        NARROWED,
        /** Connected, but a directory could not be reloaded after a gap in the watch. */
        OUTDATED,
        /** Not connected. */
        STALE
    }

    /** The status before the first response. */
    public static final ConnectionStatus CONNECTING =
            new ConnectionStatus(State.CONNECTING, Optional.empty(), 0, Optional.empty(), Optional.empty());

    /** Whether the watch is open, even if the view is not current yet. */
    public boolean isConnected() {
        return state != State.CONNECTING && state != State.STALE;
    }

    /**
     * Whether the connection is lost. Returns false if the watch was only denied access, because other requests may
     * still succeed.
     */
    public boolean isOutage() {
        return state == State.STALE && !needsLogin();
    }

    /** The colour of the banner and the tab badge while the page is out of date. */
    public Banner.Tone tone() {
        return state == State.STALE ? Banner.Tone.DANGER : Banner.Tone.WARNING;
    }

    /** The revision rollback that ended the connection, if any. */
    public Optional<Rollback> rollback() {
        return failure.map(reason -> reason instanceof RolledBackException rolledBack ? rolledBack.rollback() : null);
    }

    /** Whether members respond, but without a quorum. */
    public boolean lacksQuorum() {
        return failure.filter(cause -> cause.is(Reason.NO_QUORUM)).isPresent();
    }

    /** Whether a different cluster now responds at the same endpoints. */
    public boolean isDifferentCluster() {
        return failure.filter(cause -> cause.is(Reason.OTHER_CLUSTER)).isPresent();
    }

    /**
     * Whether the user must sign in: the cluster requires credentials, has rejected the password, or (v2 only) has
     * denied the watch.
     */
    public boolean needsLogin() {
        return failure.filter(EtcdException::mayNeedLogin).isPresent();
    }

    /** Returns this status, downgraded from live if the key tree is reloading or outdated. */
    public ConnectionStatus with(Freshness tree) {
        State shown = switch (tree) {
            case CURRENT -> State.LIVE;
            case RELOADING -> State.CATCHING_UP;
            case OUTDATED -> State.OUTDATED;
        };
        boolean isAffected = state == State.LIVE || (state == State.NARROWED && tree == Freshness.OUTDATED);
        return isAffected ? new ConnectionStatus(shown, endpoint, etcdIndex, since, failure) : this;
    }

    /** The status after this update. */
    public ConnectionStatus after(WatchUpdate update) {
        return switch (update) {
            case WatchUpdate.CatchingUp resumed ->
                new ConnectionStatus(
                        State.CATCHING_UP, Optional.of(resumed.endpoint()), etcdIndex, since, Optional.empty());
            case WatchUpdate.Live live ->
                new ConnectionStatus(
                        State.LIVE, Optional.of(live.endpoint()), live.etcdIndex(), Optional.empty(), Optional.empty());
            case WatchUpdate.Narrowed narrowed ->
                new ConnectionStatus(
                        State.NARROWED,
                        Optional.of(narrowed.endpoint()),
                        narrowed.etcdIndex(),
                        Optional.empty(),
                        Optional.empty());
            case WatchUpdate.Changed changed ->
                new ConnectionStatus(state, endpoint, changed.event().revision(), since, failure);
            case WatchUpdate.Reload reload -> new ConnectionStatus(state, endpoint, reload.etcdIndex(), since, failure);
            case WatchUpdate.Stale stale ->
                new ConnectionStatus(
                        State.STALE,
                        endpoint,
                        etcdIndex,
                        Optional.of(since.orElse(stale.since())),
                        Optional.of(stale.failure()));
        };
    }
}
