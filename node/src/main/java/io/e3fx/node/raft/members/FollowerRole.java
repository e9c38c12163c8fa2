package io.e3fx.node.raft.members;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a member grant votes even if it starts as a non-voter, as Raft requires (dissertation, section 4.1). An election
 * may need the vote of a member that is being added, promoted or removed. But Ratis starts a non-voter as a listener or
 * leaves it in the starting state, so the member rejects all candidates until a leader contacts it. This class changes
 * the role by reflection, because Ratis has no API for that.
 */
final class FollowerRole {
    private static final String REASON = "may have to vote";

    private FollowerRole() {}

    /**
     * Changes the role of a Ratis server that started as a non-voter to follower. The server then votes, but does not
     * campaign. Does nothing if the server started as a voter.
     *
     * @return true if the role was changed; the server's own election attempts are then paused
     */
    static boolean assume(RaftServer.Division division) {
        // Lock the division, as Ratis itself does whenever it changes the role.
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
