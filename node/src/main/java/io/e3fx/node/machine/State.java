package io.e3fx.node.machine;

import io.e3fx.files.Revisions;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2Event.Action;
import io.e3fx.node.v2.V2Store;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import io.e3fx.node.v3.V3Store;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The replicated state. Immutable; the next state depends only on this state and a command.
 *
 * @param format the log and snapshot format
 * @param clusterVersion the version reported by v2-only clusters; empty until the leader sets it
 * @param marks the last applied batch of each member
 */
public record State(
        DataFormat format,
        Membership membership,
        Optional<String> clusterVersion,
        TreePMap<MemberId, Mark> marks,
        V2 v2,
        V3Store v3,
        AuthStore v3Auth) {
    /**
     * After a compaction, memory is freed in steps: each applied batch frees up to this many compacted changes. One
     * step takes a few milliseconds.
     */
    private static final int SWEEP_STEP_CHANGES = 1000;

    /** The v2 keyspace, users and roles, and write counters. */
    public record V2(V2Store store, Auth auth, WriteCounts counts) {
        /**
         * Advances the v2 index by {@code indexes} without changing any key. This matches etcd, which stores members
         * and users as internal v2 keys, so that changing them advances its index.
         */
        V2 withIndexesConsumed(int indexes, WriteCounts next) {
            V2Store after = store;
            for (int i = 0; i < indexes; i++) {
                after = after.withIndexConsumed();
            }
            return new V2(after, auth, next);
        }
    }

    /** Returns the etcd version whose APIs the cluster serves; empty until the leader has set the cluster version. */
    public Optional<String> etcdVersion() {
        return clusterVersion.map(settled -> switch (format) {
            case ONE -> settled;
            case TWO, THREE -> "3.5.0";
        });
    }

    /** Returns the memory used by the v2 and v3 keys. */
    public long bytes() {
        return v2.store().bytes() + v3.bytes();
    }

    /** How many bytes the v3 store may take, history included. */
    public long v3QuotaBytes() {
        return V3Limit.of(this).bytes();
    }

    /**
     * Returns the state of a new cluster. As in etcd, the v2 index advances once for each initial member (recorded case
     * seed-transcript).
     */
    public static State initial(Membership membership) {
        int initialMembers = membership.members().size();
        V2 empty = new V2(V2Store.EMPTY, Auth.UNTOUCHED, WriteCounts.NONE);
        return new State(
                DataFormat.ONE,
                membership,
                Optional.empty(),
                TreePMap.empty(),
                empty.withIndexesConsumed(
                        initialMembers, WriteCounts.NONE.plusSucceeded(Action.CREATE, initialMembers)),
                V3Store.EMPTY,
                AuthStore.EMPTY);
    }

    /** Returns the state of a new cluster with the same keys, users and roles, and no trace of the former members. */
    public State forNewCluster(Membership initialMembers) {
        V3Store retained = new V3Store(v3.keyspace(), v3.leases(), SpaceQuota.FREE);
        return new State(format, initialMembers, Optional.empty(), TreePMap.empty(), v2, retained, v3Auth);
    }

    /**
     * Returns this state without its history, at these revisions or at its own if they are higher. A watch that resumes
     * from an earlier one gets an error. A keyspace whose number is 0 stays as it is.
     */
    public State continuedAt(Revisions revisions) {
        State state = this;
        if (revisions.v2Index() > 0) {
            state = state.with(new V2(v2.store().continuedAt(revisions.v2Index()), v2.auth(), v2.counts()));
        }
        if (revisions.v3Revision() > 0) {
            V3Store continued =
                    new V3Store(v3.keyspace().continuedAt(revisions.v3Revision()), v3.leases(), v3.spaceQuota());
            // The first format cannot store a revision.
            state = state.with(continued, v3Auth).withFormatAtLeast(DataFormat.TWO);
        }
        return state;
    }

    /** Identifies the last applied batch that a member proposed. It is used to skip batches that arrive twice. */
    public record Mark(long incarnation, long sequence) {
        boolean covers(Batch batch) {
            long itsIncarnation = batch.origin().incarnation();
            return itsIncarnation < incarnation || (itsIncarnation == incarnation && batch.sequence() <= sequence);
        }
    }

    /**
     * The result of a command.
     *
     * @param outcome the response for the caller
     * @param applied the changes for watchers, in order
     */
    public record Transition<R>(State next, R outcome, List<KeyChange.Applied> applied) {}

    /**
     * The result of a batch.
     *
     * @param outcomes one per command; empty if the batch was already applied
     * @param applied the changes for watchers, in order
     */
    public record BatchTransition(State next, List<?> outcomes, List<KeyChange.Applied> applied) {}

    /**
     * Applies a batch's commands in order. Skips the batch if it was already applied, if a later batch from the same
     * member was already applied, or if that member was removed.
     */
    public BatchTransition apply(Batch batch) {
        MemberId member = batch.origin().member();
        Mark last = marks.get(member);
        if ((last != null && last.covers(batch)) || membership.removed().contains(member)) {
            return new BatchTransition(this, List.of(), List.of());
        }
        Mark mark = new Mark(batch.origin().incarnation(), batch.sequence());
        TreePMap<MemberId, Mark> nextMarks = marks.plus(member, mark);
        State state =
                new State(format, membership, clusterVersion, nextMarks, v2, v3.swept(SWEEP_STEP_CHANGES), v3Auth);
        List<Object> outcomes = new ArrayList<>(batch.commands().size());
        List<KeyChange.Applied> applied = new ArrayList<>(batch.commands().size());
        for (Command<?> command : batch.commands()) {
            Transition<?> transition = state.apply(command);
            state = transition.next();
            outcomes.add(transition.outcome());
            applied.addAll(transition.applied());
        }
        return new BatchTransition(state, outcomes, applied);
    }

    @SuppressWarnings("unchecked") // Each case returns its command's result type.
    public <R> Transition<R> apply(Command<R> command) {
        State state = command.needsFormatThree() ? withFormatAtLeast(DataFormat.THREE) : this;
        return (Transition<R>) state.transition(command);
    }

    private Transition<?> transition(Command<?> command) {
        Instant now = command.acceptedAt();
        return switch (command) {
            case Command.V2Write(var change, var _) ->
                applyKeyChange(change.action(), v2.store().apply(change, now));
            case Command.V3Operation<?>(var request, var caller, var _) -> {
                V3Store.Transition<?> done = apply(request, caller);
                yield new Transition<>(with(done.next(), v3Auth), done.outcome(), List.of());
            }
            case Command.ChangeV3Auth(var change, var caller, var _) -> {
                AuthStore.Transition done = v3Auth.apply(change, caller);
                V3Outcome<V3Response.Done> outcome = done.rejection()
                        .<V3Outcome<V3Response.Done>>map(V3Outcome.Rejected::new)
                        .orElse(new V3Outcome.Succeeded<>(new V3Response.Done(v3.revision())));
                yield new Transition<>(with(v3, done.next()), outcome, List.of());
            }
            case Command.Expire _ -> {
                V2Store.Expired expired = v2.store().expire(now);
                WriteCounts next = v2.counts()
                        .plusSucceeded(Action.EXPIRE, expired.applied().size());
                yield new Transition<>(with(expired.next(), next), new Command.NoResult(), expired.applied());
            }
            case Command.Barrier _ -> new Transition<>(this, new Command.NoResult(), List.of());
            case Command.Publish(var member, var name, var clientUrls, var data, long capacityBytes, var _) ->
                applyMembershipChange(membership.publish(member, name, clientUrls, data, capacityBytes), Action.SET);
            case Command.AddMember(var member, var peerUrls, var _) ->
                applyMembershipChange(membership.add(member, peerUrls), Action.CREATE);
            case Command.AddLearner(var member, var peerUrls, int maxLearners, var _) ->
                applyMembershipChange(membership.addLearner(member, peerUrls, maxLearners), Action.CREATE);
            case Command.PromoteMember(var member, var _) ->
                applyMembershipChange(membership.promote(member), Action.UPDATE);
            case Command.MoveMember(var member, var peerUrls, var _) ->
                applyMembershipChange(membership.updatePeerUrls(member, peerUrls), Action.UPDATE);
            case Command.RemoveMember(var member, var _) ->
                // Count two writes, because etcd deletes the member's key and creates a removal marker.
                applyMembershipChange(membership.remove(member), Action.DELETE, Action.CREATE);
            case Command.AdmitMember(var member, var data, var _) ->
                applyMembershipChange(membership.admit(member, data));
            case Command.ChangeAuth(var change, var _) -> applyAuthChange(change);
            case Command.DecideClusterVersion _
            when clusterVersion.isPresent() -> new Transition<>(this, new Command.NoResult(), List.of());
            case Command.DecideClusterVersion(var version, var _) -> applyClusterVersion(version);
            case Command.RaiseFormat(var wanted, var _) ->
                new Transition<>(withFormatAtLeast(wanted), new Command.NoResult(), List.of());
        };
    }

    private State withFormatAtLeast(DataFormat wanted) {
        return new State(format.max(wanted), membership, clusterVersion, marks, v2, v3, v3Auth);
    }

    /** Applies a request if the caller's current permissions allow it. */
    private <R extends V3Response> V3Store.Transition<R> apply(V3Request<R> request, Caller caller) {
        return v3Auth.rejection(caller, request, v3.leases())
                .map(reason -> new V3Store.Transition<R>(v3, new V3Outcome.Rejected<>(reason)))
                .orElseGet(() -> V3Limit.of(this).apply(v3, request));
    }

    private Transition<KeyOutcome> applyKeyChange(Action action, KeyChange change) {
        WriteCounts counts = v2.counts();
        long otherBytes = v2.auth().bytes() + v3.bytes();
        return switch (KeyLimit.of(membership).enforce(v2.store(), otherBytes, change)) {
            case KeyChange.Done(V2Store next, KeyChange.Applied applied) ->
                new Transition<>(
                        with(next, counts.plusSucceeded(action)),
                        new KeyOutcome.Done(applied.event()),
                        List.of(applied));
            case KeyChange.Rejected(var error) ->
                new Transition<>(
                        with(v2.store(), counts.plusRejected(action, error.code())),
                        new KeyOutcome.Rejected(error),
                        List.of());
        };
    }

    /**
     * Applies a v2 auth change. etcd stores users and roles as v2 keys, so changing them advances its v2 index. This
     * method advances the index by the same amount.
     */
    private Transition<AuthOutcome> applyAuthChange(V2AuthChange change) {
        Auth.Transition transition = KeyLimit.of(membership)
                .enforce(v2.auth(), v2.store().bytes() + v3.bytes(), v2.auth().apply(change));
        WriteCounts counts = v2.counts().plusAuthChange(change, transition);
        V2 next = new V2(v2.store(), transition.next(), counts).withIndexesConsumed(transition.indexesTaken(), counts);
        return new Transition<>(with(next), transition.outcome(), List.of());
    }

    /**
     * Applies a membership change. etcd stores its members as v2 keys, and {@code writes} lists the v2 writes that it
     * would make for this change. The v2 index advances once for each.
     */
    private Transition<Optional<Membership.Problem>> applyMembershipChange(Membership.Change change, Action... writes) {
        return switch (change) {
            case Membership.Change.Done(Membership next) -> {
                // Drop the deduplication marks of removed members. All batches from a removed member are ignored
                // anyway.
                TreePMap<MemberId, Mark> left = marks.minusAll(next.removed());
                WriteCounts counts = v2.counts();
                for (Action write : writes) {
                    counts = counts.plusSucceeded(write);
                }
                V2 taken = v2.withIndexesConsumed(writes.length, counts);
                yield new Transition<>(
                        new State(format, next, clusterVersion, left, taken, v3, v3Auth), Optional.empty(), List.of());
            }
            case Membership.Change.Rejected(var problem) -> new Transition<>(this, Optional.of(problem), List.of());
        };
    }

    private Transition<Command.NoResult> applyClusterVersion(String version) {
        V2 taken = v2.withIndexesConsumed(1, v2.counts().plusSucceeded(Action.SET));
        State next = new State(format, membership, Optional.of(version), marks, taken, v3, v3Auth);
        return new Transition<>(next, new Command.NoResult(), List.of());
    }

    private State with(V2Store nextStore, WriteCounts nextCounts) {
        V2Store bounded = nextStore.withHistoryWithin(KeyLimit.of(membership).historyBytes());
        return with(new V2(bounded, v2.auth(), nextCounts));
    }

    private State with(V2 next) {
        return new State(format, membership, clusterVersion, marks, next, v3, v3Auth);
    }

    private State with(V3Store nextStore, AuthStore nextAuth) {
        return new State(format, membership, clusterVersion, marks, v2, nextStore, nextAuth);
    }
}
