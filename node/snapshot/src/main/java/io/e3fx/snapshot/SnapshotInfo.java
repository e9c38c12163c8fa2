package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import io.e3fx.messages.Permission;
import java.util.List;

/**
 * Everything in a snapshot except its keys.
 *
 * @param revision the current revision, at least 1
 * @param compactedRevision the oldest readable revision; 0 if the store was never compacted
 * @param raftIndex the last applied Raft entry; 0 if unknown
 * @param raftTerm its term; 0 if unknown, as in files of etcd 3.4
 * @param clusterVersion such as 3.5.0; empty if unknown
 */
public record SnapshotInfo(
        long revision,
        long compactedRevision,
        List<Lease> leases,
        Auth auth,
        long raftIndex,
        long raftTerm,
        String clusterVersion) {

    public SnapshotInfo {
        leases = List.copyOf(leases);
    }

    /**
     * A lease. A key is attached to the lease if the key's newest version has the lease's ID.
     *
     * @param remainingSeconds the remaining TTL at the last checkpoint; 0 if there was no checkpoint
     */
    public record Lease(long id, long grantedSeconds, long remainingSeconds) {}

    /** The users and roles of the v3 API. */
    public record Auth(boolean isEnabled, long revision, List<User> users, List<Role> roles) {
        public Auth {
            users = List.copyOf(users);
            roles = List.copyOf(roles);
        }
    }

    /**
     * A user.
     *
     * @param passwordHash bcrypt text
     * @param noPassword whether only a client certificate authenticates the user
     */
    public record User(String name, ByteString passwordHash, List<String> roles, boolean noPassword) {
        public User {
            roles = List.copyOf(roles);
        }

        @Override
        public String toString() {
            return "user " + name;
        }
    }

    public record Role(String name, List<Permission> permissions) {
        public Role {
            permissions = List.copyOf(permissions);
        }
    }
}
