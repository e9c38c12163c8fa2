package io.e3fx.node.machine;

import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2Event.Action;
import java.util.EnumMap;

/**
 * Replicated counts of successful and failed v2 writes since bootstrap, for {@code /v2/stats/store}. Immutable.
 *
 * <p>Two quirks of etcd are reproduced. Changes to auth and cluster data count as key writes, because etcd stores that
 * data as keys. Some rejected writes count as successful.
 */
public final class WriteCounts {
    public static final WriteCounts NONE = new WriteCounts(new EnumMap<>(Action.class));

    private static final Tally ZERO = new Tally(0, 0);

    /** The counts by action. The map is never modified, and a missing entry means zero. */
    private final EnumMap<Action, Tally> tallies;

    private record Tally(long succeeded, long failed) {}

    private WriteCounts(EnumMap<Action, Tally> tallies) {
        this.tallies = tallies;
    }

    /**
     * Returns how often the action has succeeded. For {@link Action#EXPIRE}, an expired directory counts once,
     * regardless of its contents.
     */
    public long succeeded(Action action) {
        return tallies.getOrDefault(action, ZERO).succeeded();
    }

    public long failed(Action action) {
        return tallies.getOrDefault(action, ZERO).failed();
    }

    WriteCounts plusSucceeded(Action action) {
        return plusSucceeded(action, 1);
    }

    WriteCounts plusSucceeded(Action action, long times) {
        return times == 0 ? this : with(action, succeeded(action) + times, failed(action));
    }

    WriteCounts plusRejected(Action action, V2ErrorCode code) {
        if (countsAsSuccess(action, code)) {
            return plusSucceeded(action);
        }
        WriteCounts next = with(action, succeeded(action), failed(action) + 1);
        boolean alsoAsSet = action == Action.CREATE && code == V2ErrorCode.NOT_A_DIRECTORY;
        return alsoAsSet ? next.with(Action.SET, next.succeeded(Action.SET), next.failed(Action.SET) + 1) : next;
    }

    /**
     * Adds an auth change to the counts. etcd stores auth data as v2 keys, so its statistics count such a change as key
     * writes. The change itself is one write. Each internal key that etcd must create beforehand adds one create.
     */
    WriteCounts plusAuthChange(V2AuthChange change, Auth.Transition transition) {
        int writes = transition.indexesTaken();
        if (writes == 0 || transition.outcome() instanceof AuthOutcome.Rejected) {
            return plusSucceeded(Action.CREATE, writes);
        }
        Action last = switch (change) {
            case V2AuthChange.PutUser _ when transition.outcome() instanceof AuthOutcome.UserUpdated -> Action.UPDATE;
            case V2AuthChange.PutUser _, V2AuthChange.CreateRole _ -> Action.CREATE;
            case V2AuthChange.UpdateUser _, V2AuthChange.UpdateRole _, V2AuthChange.Enable _, V2AuthChange.Disable _ ->
                Action.UPDATE;
            case V2AuthChange.DeleteUser _, V2AuthChange.DeleteRole _ -> Action.DELETE;
        };
        return plusSucceeded(Action.CREATE, writes - 1).plusSucceeded(last);
    }

    private static boolean countsAsSuccess(Action action, V2ErrorCode code) {
        return switch (action) {
            case UPDATE -> code == V2ErrorCode.ROOT_IS_READ_ONLY || code == V2ErrorCode.NOT_A_FILE;
            case COMPARE_AND_SWAP, DELETE -> code == V2ErrorCode.ROOT_IS_READ_ONLY;
            case COMPARE_AND_DELETE -> code == V2ErrorCode.NOT_A_FILE || code == V2ErrorCode.COMPARE_FAILED;
            case SET, CREATE, EXPIRE -> false;
        };
    }

    WriteCounts with(Action action, long succeeded, long failed) {
        if (succeeded == 0 && failed == 0) {
            return this; // Counts never decrease, so the stored counts are already zero.
        }
        EnumMap<Action, Tally> next = new EnumMap<>(tallies);
        next.put(action, new Tally(succeeded, failed));
        return new WriteCounts(next);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WriteCounts that && tallies.equals(that.tallies);
    }

    @Override
    public int hashCode() {
        return tallies.hashCode();
    }

    @Override
    public String toString() {
        return tallies.toString();
    }
}
