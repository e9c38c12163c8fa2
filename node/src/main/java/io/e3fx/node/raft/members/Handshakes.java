package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.raft.peer.PeerMessages.Verdict;
import io.e3fx.node.raft.peer.PeerMessages.View;
import io.e3fx.node.raft.settings.RaftSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs periodic handshakes with all peers. A response confirms that the peer is reachable and has the expected
 * identity, and reports how it sees this member. Thread-safe and non-blocking.
 */
final class Handshakes {
    private static final Logger log = LoggerFactory.getLogger(Handshakes.class);

    private final RaftSettings.Self self;
    private final ClusterId clusterId;
    private final Caller caller;
    private final MembershipLimits.HandshakeIntervals intervals;
    private final LongSupplier nanoTime;
    private final Map<MemberId, Contact> contacts = new ConcurrentHashMap<>();
    private final long startNanos;

    /**
     * The time until which handshakes are sent at a shorter interval. It is set when a caller waits for responses from
     * all peers.
     */
    private volatile long fastUntilNanos;

    /** Calls another member. */
    interface Caller {
        /** Completes with the peer's response, or fails on timeout. */
        CompletableFuture<View> sendHandshake(MemberId to, Handshake handshake);
    }

    Handshakes(
            RaftSettings.Self self,
            ClusterId clusterId,
            Caller caller,
            MembershipLimits.HandshakeIntervals intervals,
            LongSupplier nanoTime) {
        this.self = self;
        this.clusterId = clusterId;
        this.caller = caller;
        this.intervals = intervals;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
        this.fastUntilNanos = startNanos;
    }

    /** Sends the handshakes that are due, and forgets removed members. */
    void tick(Membership membership) {
        Set<MemberId> others = membership.members().stream()
                .map(ClusterMember::id)
                .filter(id -> !id.equals(self.member()))
                .collect(Collectors.toSet());
        contacts.keySet().retainAll(others);
        others.forEach(other -> {
            Contact contact = contacts.computeIfAbsent(other, id -> new Contact());
            if (contact.startIfDue(nanoTime.getAsLong(), interval(contact))) {
                call(membership.member(other).orElseThrow(), contact);
            }
        });
    }

    /** Whether the next {@link #tick} would send a handshake to a known peer. */
    boolean isAnyDue() {
        for (Contact contact : contacts.values()) {
            if (contact.isDue(nanoTime.getAsLong(), interval(contact))) {
                return true;
            }
        }
        return false;
    }

    /** Whether each peer has welcomed this member's last handshake, and no caller waits for further responses. */
    boolean areAllWelcome() {
        for (Contact contact : contacts.values()) {
            if (contact.view().filter(view -> view.verdict() == Verdict.WELCOME).isEmpty()) {
                return false;
            }
        }
        return nanoTime.getAsLong() - fastUntilNanos >= 0;
    }

    private Duration interval(Contact contact) {
        long now = nanoTime.getAsLong();
        boolean isNew = now - startNanos < intervals.fastPeriod().toNanos() && !contact.hasAccepted();
        return isNew || now - fastUntilNanos < 0 ? intervals.fast() : intervals.usual();
    }

    private void call(ClusterMember peer, Contact contact) {
        MemberId other = peer.id();
        Handshake handshake = new Handshake(clusterId, self.member(), self.dataId(), other);
        var _ = sendHandshake(other, handshake).whenComplete((view, failure) -> {
            boolean isExpectedMember = failure == null && view.member().equals(other);
            long now = nanoTime.getAsLong();
            if (isExpectedMember) {
                contact.outages.responded(peer);
            } else if (failure != null) {
                contact.outages.failed(peer, failure, now);
            } else {
                contact.outages.failed(peer, new IOException("member " + view.member() + " responded instead"), now);
            }
            contact.onResponse(isExpectedMember ? view : null, now);
        });
    }

    /**
     * Sends a handshake to a peer. If the call cannot even be started, it is treated like a call that got no response,
     * because the next attempt may succeed.
     */
    private CompletableFuture<View> sendHandshake(MemberId other, Handshake handshake) {
        try {
            return caller.sendHandshake(other, handshake);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Temporarily shortens the handshake interval. */
    void speedUp() {
        fastUntilNanos = nanoTime.getAsLong() + intervals.fastPeriod().toNanos();
    }

    /**
     * Schedules an immediate handshake with every peer. If a call to a peer is in flight, the new handshake follows it.
     *
     * @return a future that completes when all of the new handshakes have succeeded or failed
     */
    CompletableFuture<Void> refresh() {
        return CompletableFuture.allOf(
                contacts.values().stream().map(Contact::refresh).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Records an incoming handshake. If the peer was unreachable or has not accepted this member, this member calls
     * back on the next tick. It does not always call back, because the two members would then call each other on every
     * tick.
     *
     * @return whether the peer was unreachable
     */
    boolean receivedFrom(MemberId other) {
        Contact contact = contacts.get(other);
        if (contact == null) {
            return false;
        }
        boolean isNew = contact.view().isEmpty();
        if (isNew || !contact.hasAccepted()) {
            contact.makeDue();
        }
        return isNew;
    }

    /** Returns the responses of the peers whose last handshake succeeded. */
    List<View> views() {
        return contacts.values().stream()
                .flatMap(contact -> contact.view().stream())
                .toList();
    }

    /**
     * Whether a member lets the cluster adopt a data format; see {@link MembershipMonitor#supports}.
     */
    boolean supports(ClusterMember member, DataFormat format) {
        if (member.id().equals(self.member()) || !member.isStarted()) {
            return true;
        }
        Contact contact = contacts.get(member.id());
        if (contact == null || (member.hasPublished() && contact.view().isEmpty())) {
            return false;
        }
        return contact.maySupport(format);
    }

    /** Returns a peer's data directory ID, if its last handshake succeeded. */
    Optional<DataId> dataIdOf(MemberId other) {
        return Optional.ofNullable(contacts.get(other)).flatMap(Contact::view).map(View::dataId);
    }

    /** Whether a peer has responded to every handshake for at least {@code duration}. */
    boolean isConnectedFor(MemberId other, Duration duration) {
        Contact contact = contacts.get(other);
        return contact != null && contact.isConnectedFor(nanoTime.getAsLong(), duration);
    }

    /**
     * Whether the peer has accepted a handshake from this member since this process started. A handshake counts as
     * accepted if the peer responded with WELCOME or UNKNOWN.
     */
    boolean isAcceptedBy(MemberId other) {
        Contact contact = contacts.get(other);
        return contact != null && contact.hasAccepted();
    }

    /** Whether a peer has accepted this member and last reported that it is not the leader. */
    boolean isFollower(MemberId other) {
        return isAcceptedBy(other)
                && Optional.ofNullable(contacts.get(other))
                        .flatMap(Contact::view)
                        .filter(view -> !view.votes().isReadyLeader())
                        .isPresent();
    }

    /** The state of the calls to one member. Thread-safe. */
    private static final class Contact {
        private final UnreachablePeerLog outages = new UnreachablePeerLog(log::warn, log::info);
        private boolean isCalling;
        private boolean isDue = true;
        private long calledNanos;
        private @Nullable View view;
        private long connectedSinceNanos;
        private boolean hasAccepted;
        private boolean hasFinishedCall;
        private OptionalInt lastReportedFormat = OptionalInt.empty();

        /**
         * Completes when the next handshake that is started finishes. A handshake that is already in flight does not
         * complete it.
         */
        private CompletableFuture<Void> next = new CompletableFuture<>();

        private CompletableFuture<Void> current = new CompletableFuture<>();

        /**
         * If a handshake is due, marks it as in flight and returns true. The caller must then send the handshake and
         * pass its outcome to {@link #onResponse}.
         */
        synchronized boolean startIfDue(long now, Duration interval) {
            if (!isDue(now, interval)) {
                return false;
            }
            isCalling = true;
            isDue = false;
            calledNanos = now;
            current = next;
            next = new CompletableFuture<>();
            return true;
        }

        synchronized boolean isDue(long now, Duration interval) {
            return !isCalling && (isDue || now - calledNanos >= interval.toNanos());
        }

        synchronized CompletableFuture<Void> refresh() {
            isDue = true;
            return next;
        }

        synchronized void makeDue() {
            isDue = true;
        }

        void onResponse(@Nullable View response, long now) {
            recordResponse(response, now).complete(null);
        }

        private synchronized CompletableFuture<Void> recordResponse(@Nullable View response, long now) {
            isCalling = false;
            if (view == null && response != null) {
                connectedSinceNanos = now;
            }
            view = response;
            hasFinishedCall = true;
            if (response != null) {
                lastReportedFormat = OptionalInt.of(response.newestFormat());
            }
            hasAccepted |= response != null
                    && (response.verdict() == Verdict.WELCOME || response.verdict() == Verdict.UNKNOWN);
            return current;
        }

        /** Whether the peer has had a chance to respond, and its latest response, if any, allows this format. */
        synchronized boolean maySupport(DataFormat format) {
            return hasFinishedCall && lastReportedFormat.orElse(format.number()) >= format.number();
        }

        synchronized Optional<View> view() {
            return Optional.ofNullable(view);
        }

        synchronized boolean isConnectedFor(long now, Duration duration) {
            return view != null && now - connectedSinceNanos >= duration.toNanos();
        }

        synchronized boolean hasAccepted() {
            return hasAccepted;
        }
    }
}
