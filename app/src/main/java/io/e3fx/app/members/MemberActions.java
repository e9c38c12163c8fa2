package io.e3fx.app.members;

import io.e3fx.launcher.cluster.Order;
import io.e3fx.launcher.cluster.ProcessState;
import java.util.List;
import java.util.Optional;

/** What can be done to the members of a cluster that runs on this machine. Confined to the FX thread; never waits. */
public interface MemberActions {

    /** What the process of that member does; absent if it is not on this machine. */
    Optional<ProcessState> process(String member);

    /** Why that member's process ended by itself or could not be started, and its log; absent when it did not. */
    Optional<String> failure(String member);

    /** The injected faults that were last seen on the local members. Poll it: a call may start a refresh. */
    default List<InjectedFault> faults() {
        return List.of();
    }

    /** Executes a command in the background, and shows the error if it fails. */
    void carryOut(Order order);

    /** Whether an order is still being carried out; to be asked again while it matters. */
    boolean isBusy();

    /** Stops all members. */
    void stop();

    /** Whether all members are on this machine and none runs, as far as is known; to be asked again while it matters. */
    boolean standsStill();

    /** A cluster that is somewhere else. */
    static MemberActions none() {
        return new MemberActions() {
            @Override
            public Optional<ProcessState> process(String member) {
                return Optional.empty();
            }

            @Override
            public Optional<String> failure(String member) {
                return Optional.empty();
            }

            @Override
            public void carryOut(Order order) {}

            @Override
            public boolean isBusy() {
                return false;
            }

            @Override
            public void stop() {}

            @Override
            public boolean standsStill() {
                return false;
            }
        };
    }
}
