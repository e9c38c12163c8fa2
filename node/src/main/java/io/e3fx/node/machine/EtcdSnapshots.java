package io.e3fx.node.machine;

import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.messages.Permission;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Role;
import io.e3fx.node.v3.V3Store;
import io.e3fx.node.v3.V3User;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.SnapshotStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleConsumer;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Converts between a member's {@code State} and etcd's snapshot format. The format holds the v3 keys and their history,
 * as well as the leases, users and roles.
 */
public final class EtcdSnapshots {
    private EtcdSnapshots() {}

    /** Encodes the state as a file for {@code etcdctl snapshot save}. Takes time in proportion to the data. */
    public static SnapshotStream write(Applied applied) {
        return write(applied.state().v3(), applied.state().v3Auth(), applied.raftIndex(), applied.raftTerm());
    }

    /** Encodes the stores as they are after the given Raft entry. */
    public static SnapshotStream write(V3Store store, AuthStore auth, long raftIndex, long raftTerm) {
        var info = new SnapshotInfo(
                store.revision(),
                Math.max(0, store.keyspace().compactedRevision()),
                store.leases().byId().values().stream()
                        .map(lease -> new SnapshotInfo.Lease(lease.id(), lease.ttlSeconds(), lease.checkpointSeconds()))
                        .toList(),
                new SnapshotInfo.Auth(
                        auth.isEnabled(),
                        auth.revision(),
                        auth.users().values().stream().map(EtcdSnapshots::user).toList(),
                        auth.roles().values().stream().map(EtcdSnapshots::role).toList()),
                raftIndex,
                raftTerm,
                "");
        List<KeyValue> history = history(store.keyspace());
        return new SnapshotStream(info, () -> changes(history.iterator()));
    }

    /**
     * Returns the key versions to save in a snapshot. First come the versions that were written before the compacted
     * revision and survived the compaction. All changes from that revision onward follow.
     */
    private static List<KeyValue> history(Keyspace keyspace) {
        long compacted = keyspace.compactedRevision();
        List<KeyValue> history = new ArrayList<>();
        if (compacted > 0) {
            ByteString all = ByteString.of("\0");
            keyspace.range(new KeyRange(all, all), compacted).stream()
                    .filter(version -> version.modRevision() < compacted)
                    .sorted(Comparator.comparingLong(KeyValue::modRevision))
                    .forEachOrdered(history::add);
        }
        history.addAll(keyspace.changes(compacted));
        return history;
    }

    private static Iterator<Change> changes(Iterator<KeyValue> history) {
        return new Iterator<>() {
            private long revision;
            private long subRevision;

            @Override
            public boolean hasNext() {
                return history.hasNext();
            }

            @Override
            public Change next() {
                KeyValue version = history.next();
                subRevision = version.modRevision() == revision ? subRevision + 1 : 0;
                revision = version.modRevision();
                var kv = io.e3fx.messages.KeyValue.newBuilder()
                        .setKey(wrap(version.key()))
                        .setValue(wrap(version.value()))
                        .setCreateRevision(version.createRevision())
                        .setModRevision(revision)
                        .setVersion(version.version())
                        .setLease(version.lease());
                return new Change(kv.build(), subRevision, version.isDeletion());
            }
        };
    }

    private static SnapshotInfo.User user(V3User user) {
        return new SnapshotInfo.User(
                user.name(),
                wrap(ByteString.of(user.password().map(V3PasswordHash::text).orElse(""))),
                List.copyOf(user.roles()),
                user.password().isEmpty());
    }

    private static SnapshotInfo.Role role(V3Role role) {
        return new SnapshotInfo.Role(
                role.name(),
                role.permissions().entrySet().stream()
                        .map(granted -> Permission.newBuilder()
                                .setPermType(Permission.Type.valueOf(
                                        granted.getValue().name()))
                                .setKey(wrap(granted.getKey().key()))
                                .setRangeEnd(wrap(granted.getKey().rangeEnd()))
                                .build())
                        .toList());
    }

    /**
     * Returns the initial state of a cluster that is bootstrapped from a snapshot.
     *
     * @throws InsufficientHeapException if the data does not fit into the heap
     * @throws IOException if the file is corrupt
     */
    public static State read(SnapshotFile file, Membership members, Heap heap)
            throws IOException, InterruptedException {
        SnapshotInfo info = file.info();
        long[] bytes = {0};
        file.forEachChange(_ -> {}, change -> bytes[0] += version(change).bytes());
        heap.checkKeysFit(bytes[0]);
        V3Store store = readStore(file, _ -> {});
        boolean hasCheckpoints =
                store.leases().byId().values().stream().anyMatch(lease -> lease.checkpointSeconds() > 0);
        return new State(
                hasCheckpoints ? DataFormat.THREE : DataFormat.TWO,
                members,
                Optional.empty(),
                TreePMap.empty(),
                State.initial(members).v2(),
                store,
                auth(info.auth()));
    }

    /** Loads the keys, their history and the leases. */
    private static V3Store readStore(SnapshotFile file, DoubleConsumer progress)
            throws IOException, InterruptedException {
        return store(rows(file, progress), file.info());
    }

    private static List<KeyValue> rows(SnapshotFile file, DoubleConsumer progress)
            throws IOException, InterruptedException {
        List<KeyValue> log = new ArrayList<>();
        file.forEachChange(progress, change -> log.add(version(change)));
        return log;
    }

    /** Builds a store from rows in the order of their revisions. It may remove elements of that list. */
    public static V3Store store(List<KeyValue> log, SnapshotInfo info) {
        TreePMap<Long, V3Lease> leases = TreePMap.empty();
        for (SnapshotInfo.Lease lease : info.leases()) {
            leases = leases.plus(
                    lease.id(),
                    new V3Lease(
                            lease.id(),
                            lease.grantedSeconds(),
                            leases.size() + 1L,
                            Math.max(0, lease.remainingSeconds()),
                            TreePSet.empty()));
        }
        // Free all compacted versions, because etcd may have saved the snapshot before it finished a compaction.
        return V3Store.restored(keyspace(log, info), new V3Leases(leases, leases.size(), 0), SpaceQuota.FREE)
                .swept(Integer.MAX_VALUE);
    }

    private static Keyspace keyspace(List<KeyValue> log, SnapshotInfo info) {
        List<KeyValue> versions = new ArrayList<>();
        Set<KeyValue> overwritten = Collections.newSetFromMap(new IdentityHashMap<>());
        log.stream().sorted(Comparator.comparing(KeyValue::key)).forEachOrdered(version -> {
            // In etcd, nested transactions can change a key twice in a revision. Keep only the last change, because
            // only that one is readable.
            if (!versions.isEmpty()
                    && versions.getLast().modRevision() == version.modRevision()
                    && versions.getLast().key().equals(version.key())) {
                overwritten.add(versions.removeLast());
            }
            versions.add(version);
        });
        log.removeIf(overwritten::contains);
        return Keyspace.restored(
                versions, log, info.revision(), info.compactedRevision() > 0 ? info.compactedRevision() : -1, 0);
    }

    public static KeyValue version(Change change) {
        var kv = change.kv();
        return new KeyValue(
                copy(kv.getKey()),
                copy(kv.getValue()),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }

    public static AuthStore auth(SnapshotInfo.Auth auth) {
        TreePMap<String, V3User> users = TreePMap.empty();
        for (SnapshotInfo.User user : auth.users()) {
            // etcd accepts any text as a password hash. If the text is not a bcrypt hash, no password matches.
            Optional<V3PasswordHash> password = Optional.of(user.passwordHash().toStringUtf8())
                    .filter(hash -> !user.noPassword() && V3PasswordHash.isValid(hash))
                    .map(V3PasswordHash::new);
            users = users.plus(user.name(), new V3User(user.name(), password, TreePSet.from(user.roles())));
        }
        TreePMap<String, V3Role> roles = TreePMap.empty();
        for (SnapshotInfo.Role role : auth.roles()) {
            TreePMap<KeyRange, V3Permission.Type> permissions = TreePMap.empty();
            for (Permission granted : role.permissions()) {
                // Skip unknown permission types. etcd stores any number as a type, but an unknown one grants nothing.
                if (granted.getPermType() != Permission.Type.UNRECOGNIZED) {
                    permissions = permissions.plus(
                            new KeyRange(copy(granted.getKey()), copy(granted.getRangeEnd())),
                            V3Permission.Type.valueOf(granted.getPermType().name()));
                }
            }
            roles = roles.plus(role.name(), new V3Role(role.name(), permissions));
        }
        return new AuthStore(auth.isEnabled(), Math.max(1, auth.revision()), users, roles);
    }

    private static com.google.protobuf.ByteString wrap(ByteString bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
    }

    private static ByteString copy(com.google.protobuf.ByteString bytes) {
        return ByteString.owning(bytes.toByteArray());
    }
}
