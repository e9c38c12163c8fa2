package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.raft.peer.PeerMessages.Introduction;
import io.e3fx.node.raft.peer.PeerMessages.Verdict;
import io.e3fx.node.raft.peer.PeerMessages.View;
import io.e3fx.node.raft.settings.RaftSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Introduces this member to all others, again and again. An answer shows that a member is reachable and is the one that it
 * should be, and says how it sees this member. Thread-safe; nothing here blocks.
 */
final class Introductions {
    private final RaftSettings.Self self;
    private final ClusterId clusterId;
    private final Caller caller;
    private final MembershipLimits.Pace pace;
    private final LongSupplier nanoTime;
    private final Map<MemberId, Contact> contacts = new ConcurrentHashMap<>();
    private final long beganNanos;

    /** Until when introductions come more often, because a caller waits for the answers of all. */
    private volatile long hurryUntilNanos;

    /** Calls another member. */
    interface Caller {
        /** Completes with its answer, or fails when it does not come in time. */
        CompletableFuture<View> introduce(MemberId to, Introduction introduction);
    }

    Introductions(
            RaftSettings.Self self,
            ClusterId clusterId,
            Caller caller,
            MembershipLimits.Pace pace,
            LongSupplier nanoTime) {
        this.self = self;
        this.clusterId = clusterId;
        this.caller = caller;
        this.pace = pace;
        this.nanoTime = nanoTime;
        this.beganNanos = nanoTime.getAsLong();
        this.hurryUntilNanos = beganNanos;
    }

    /** Calls all members that are due, and forgets those that were removed. */
    void tick(Membership membership) {
        Set<MemberId> others = membership.members().stream()
                .map(ClusterMember::id)
                .filter(id -> !id.equals(self.member()))
                .collect(Collectors.toSet());
        contacts.keySet().retainAll(others);
        others.forEach(other -> {
            Contact contact = contacts.computeIfAbsent(other, id -> new Contact());
            if (contact.isDue(nanoTime.getAsLong(), interval(contact))) {
                call(other, contact);
            }
        });
    }

    private Duration interval(Contact contact) {
        long now = nanoTime.getAsLong();
        boolean isNew = now - beganNanos < pace.hurry().toNanos() && !contact.hasAccepted();
        return isNew || now - hurryUntilNanos < 0 ? pace.hurried() : pace.usual();
    }

    private void call(MemberId other, Contact contact) {
        Introduction introduction = new Introduction(clusterId, self.member(), self.data(), other);
        var _ = introduce(other, introduction).whenComplete((view, failure) -> {
            boolean isIt = failure == null && view.member().equals(other);
            contact.answered(isIt ? view : null, nanoTime.getAsLong());
        });
    }

    /** Calls a member. A call that cannot begin counts as one without an answer: the next one may do better. */
    private CompletableFuture<View> introduce(MemberId other, Introduction introduction) {
        try {
            return caller.introduce(other, introduction);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Fetches answers more often for a while. */
    void hurry() {
        hurryUntilNanos = nanoTime.getAsLong() + pace.hurry().toNanos();
    }

    /**
     * Asks all members anew.
     *
     * @return completes when each has answered, or failed to answer, a call that began after this one; in the time of a call
     *     or two
     */
    CompletableFuture<Void> askAnew() {
        return CompletableFuture.allOf(
                contacts.values().stream().map(Contact::askAnew).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Notes that a member has introduced itself. If that member did not answer before, or has not accepted this one, this
     * member calls it with the next tick; else at its usual time, or the two would call each other with each tick.
     *
     * @return whether the member did not answer before
     */
    boolean heardFrom(MemberId other) {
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

    /** The newest answers, of the members that answered last time. */
    List<View> views() {
        return contacts.values().stream()
                .flatMap(contact -> contact.view().stream())
                .toList();
    }

    /** The newest data format that these members and this one know; empty while one of them has not told its own. */
    Optional<DataFormat> newestOf(Collection<MemberId> members) {
        int least = DataFormat.NEWEST.number();
        for (MemberId member : members) {
            Optional<View> view = Optional.ofNullable(contacts.get(member)).flatMap(Contact::view);
            if (!member.equals(self.member()) && view.isEmpty()) {
                return Optional.empty();
            }
            least = Math.min(least, view.map(View::newest).orElse(least));
        }
        return Optional.of(DataFormat.of(least));
    }

    /** The data directory of a member that answered last time. */
    Optional<DataId> dataOf(MemberId other) {
        return Optional.ofNullable(contacts.get(other)).flatMap(Contact::view).map(View::data);
    }

    /** Whether a member has answered each time for so long. */
    boolean isConnectedFor(MemberId other, Duration duration) {
        Contact contact = contacts.get(other);
        return contact != null && contact.isConnectedFor(nanoTime.getAsLong(), duration);
    }

    /**
     * Whether a member has ever said in this life that this member, with this data directory, is welcome or unknown to it.
     */
    boolean isAcceptedBy(MemberId other) {
        Contact contact = contacts.get(other);
        return contact != null && contact.hasAccepted();
    }

    /** Whether a member has accepted this one, and said last time that it does not lead. */
    boolean isFollower(MemberId other) {
        return isAcceptedBy(other)
                && Optional.ofNullable(contacts.get(other))
                        .flatMap(Contact::view)
                        .filter(view -> !view.votes().leads())
                        .isPresent();
    }

    /** The state of the calls to one member. Thread-safe. */
    private static final class Contact {
        private boolean isCalling;
        private boolean isDue = true;
        private long calledNanos;
        private @Nullable View view;
        private long connectedSinceNanos;
        private boolean hasAccepted;

        /** Completes with the end of the next call, after the one under way. */
        private CompletableFuture<Void> next = new CompletableFuture<>();

        private CompletableFuture<Void> current = new CompletableFuture<>();

        /** True once, when a call is due; {@link #answered} must hear of its answer. */
        synchronized boolean isDue(long now, Duration interval) {
            if (isCalling || (!isDue && now - calledNanos < interval.toNanos())) {
                return false;
            }
            isCalling = true;
            isDue = false;
            calledNanos = now;
            current = next;
            next = new CompletableFuture<>();
            return true;
        }

        synchronized CompletableFuture<Void> askAnew() {
            isDue = true;
            return next;
        }

        synchronized void makeDue() {
            isDue = true;
        }

        void answered(@Nullable View answer, long now) {
            note(answer, now).complete(null);
        }

        private synchronized CompletableFuture<Void> note(@Nullable View answer, long now) {
            isCalling = false;
            if (view == null && answer != null) {
                connectedSinceNanos = now;
            }
            view = answer;
            hasAccepted |=
                    answer != null && (answer.verdict() == Verdict.WELCOME || answer.verdict() == Verdict.UNKNOWN);
            return current;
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
