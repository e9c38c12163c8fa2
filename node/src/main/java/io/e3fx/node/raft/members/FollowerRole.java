package io.e3fx.node.raft.members;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a member that starts without a vote of its own grant votes, as Raft requires (dissertation, section 4.1). Ratis starts
 * such a member as a listener or leaves it starting, and it then rejects all candidates until a leader has contacted it. If
 * it is being added, promoted or removed, there may be no leader without its vote. Ratis has no API for this.
 */
final class FollowerRole {
    private static final String REASON = "may have to vote";

    private FollowerRole() {}

    /**
     * Makes a started server a running follower that does not campaign, unless Ratis has started it as a voter.
     *
     * @return whether it did; elections are paused then
     */
    static boolean assume(RaftServer.Division division) {
        // The lock under which Ratis changes roles.
        synchronized (division) {
            boolean isListener = division.getInfo().isListener();
            if (!isListener && division.getInfo().getLifeCycleState() != LifeCycle.State.STARTING) {
                return false;
            }
            try {
                Object role = method(division, "getRole").invoke(division);
                method(role, "setLeaderElectionPause", boolean.class).invoke(role, true);
                if (isListener) {
                    method(division, "setRole", RaftPeerRole.class, Object.class)
                            .invoke(division, RaftPeerRole.FOLLOWER, REASON);
                } else {
                    method(division, "startAsPeer", RaftPeerRole.class).invoke(division, RaftPeerRole.FOLLOWER);
                }
                return true;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("this version of Ratis cannot be started as a follower", e);
            }
        }
    }

    private static Method method(Object target, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = target.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
