package io.e3fx.launcher.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.e3fx.messages.AuthRoleGetRequest;
import io.e3fx.messages.AuthRoleGetResponse;
import io.e3fx.messages.AuthRoleListResponse;
import io.e3fx.messages.AuthUserGetRequest;
import io.e3fx.messages.AuthUserGetResponse;
import io.e3fx.messages.AuthUserListResponse;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseStatus;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.messages.Permission;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The states that real etcd has reported through its API, by revision. */
final class EtcdHistory {
    /** The lease that is left to expire. It may do so between two reads, so only the final state includes it. */
    static final long EXPIRING_LEASE = 999;

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final NavigableMap<Long, List<KeyValue>> keys = new TreeMap<>();
    private final Map<Long, List<Set<String>>> leasesAndAccounts = new HashMap<>();
    private Set<String> leases = Set.of();
    private Set<String> accounts = Set.of();

    long revision() {
        return keys.lastKey();
    }

    List<KeyValue> keys() {
        return keys.lastEntry().getValue();
    }

    Set<String> leasesAndAccounts() {
        return leasesAndAccounts.get(revision()).getLast();
    }

    boolean hasExpiringLease() {
        return leases.stream().anyMatch(EtcdHistory::isExpiring);
    }

    /** Reads the keys of all new revisions. Leases and accounts are read only if they may have changed. */
    void observe(EtcdUnderTest etcd, boolean readsLeases, boolean readsAccounts) throws Exception {
        RangeResponse now = range(etcd, 0);
        long revision = now.getHeader().getRevision();
        for (long skipped = keys.isEmpty() ? revision : revision() + 1; skipped < revision; skipped++) {
            keys.put(skipped, range(etcd, skipped).getKvsList());
        }
        keys.put(revision, now.getKvsList());
        leases = readsLeases ? leases(etcd) : leases;
        accounts = readsAccounts ? accounts(etcd) : accounts;
        Set<String> both = new TreeSet<>(leases);
        both.addAll(accounts);
        leasesAndAccounts.computeIfAbsent(revision, _ -> new ArrayList<>()).add(both);
    }

    private static RangeResponse range(EtcdUnderTest etcd, long revision) throws Exception {
        return RangeResponse.parseFrom(etcd.read(
                "KV/Range",
                RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setRevision(revision)));
    }

    private static Set<String> leases(EtcdUnderTest etcd) throws Exception {
        Set<String> leases = new TreeSet<>();
        for (LeaseStatus lease : LeaseLeasesResponse.parseFrom(etcd.read("Lease/LeaseLeases", Empty.newBuilder()))
                .getLeasesList()) {
            var request = LeaseTimeToLiveRequest.newBuilder().setID(lease.getID());
            long seconds = LeaseTimeToLiveResponse.parseFrom(etcd.read("Lease/LeaseTimeToLive", request))
                    .getGrantedTTL();
            leases.add(lease(lease.getID(), seconds));
        }
        return leases;
    }

    private static Set<String> accounts(EtcdUnderTest etcd) throws Exception {
        Set<String> accounts = new TreeSet<>();
        for (String user : AuthUserListResponse.parseFrom(etcd.read("Auth/UserList", Empty.newBuilder()))
                .getUsersList()) {
            var found = AuthUserGetResponse.parseFrom(
                    etcd.read("Auth/UserGet", AuthUserGetRequest.newBuilder().setName(user)));
            accounts.add(user(user, found.getRolesList(), !RandomRequests.hasPassword(user)));
        }
        for (String role : AuthRoleListResponse.parseFrom(etcd.read("Auth/RoleList", Empty.newBuilder()))
                .getRolesList()) {
            var found = AuthRoleGetResponse.parseFrom(
                    etcd.read("Auth/RoleGet", AuthRoleGetRequest.newBuilder().setRole(role)));
            accounts.add(role(role, found.getPermList()));
        }
        accounts.add("auth " + !etcd.token(EtcdUnderTest.ROOT).isEmpty());
        return accounts;
    }

    private static String lease(long id, long seconds) {
        return "lease " + id + " " + seconds;
    }

    private static boolean isExpiring(String line) {
        return line.startsWith("lease " + EXPIRING_LEASE + " ");
    }

    private static String user(String name, List<String> roles, boolean noPassword) {
        return "user " + name + " " + roles + (noPassword ? " without password" : "");
    }

    private static String role(String name, List<Permission> permissions) {
        return "role " + name + " "
                + permissions.stream()
                        .map(granted ->
                                granted.getPermType() + " " + granted.getKey().toStringUtf8() + "-"
                                        + granted.getRangeEnd().toStringUtf8())
                        .sorted()
                        .toList();
    }

    /**
     * Asserts that a snapshot has etcd's keys, at each revision that it holds.
     *
     * @return its metadata
     */
    SnapshotInfo assertKeys(Path snapshot) throws Exception {
        try (SnapshotFile file = SnapshotFile.open(snapshot, _ -> {})) {
            SnapshotInfo info = file.info();
            List<Change> changes = new ArrayList<>();
            file.forEachChange(_ -> {}, changes::add);
            Map<ByteString, KeyValue> live = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
            int next = 0;
            for (long revision = Math.max(1, info.compactedRevision()); revision <= info.revision(); revision++) {
                for (; next < changes.size() && changes.get(next).revision() <= revision; next++) {
                    Change change = changes.get(next);
                    live.compute(change.kv().getKey(), (_, _) -> change.isDeletion() ? null : change.kv());
                }
                assertThat(List.copyOf(live.values()))
                        .as("keys at revision %d", revision)
                        .isEqualTo(keys.get(revision));
            }
            return info;
        }
    }

    /** Asserts that the leases and accounts are etcd's final ones. */
    void assertFinal(SnapshotInfo info) {
        assertThat(info.revision()).as("revision").isEqualTo(revision());
        assertThat(lines(info)).isEqualTo(leasesAndAccounts());
    }

    /** Asserts that etcd had these leases and accounts at some time during the snapshot's revision. */
    void assertSeen(SnapshotInfo info) {
        if (leasesAndAccounts.containsKey(info.revision())) {
            assertThat(lasting(lines(info)))
                    .isIn(leasesAndAccounts.get(info.revision()).stream()
                            .map(EtcdHistory::lasting)
                            .toList());
        }
    }

    private static List<String> lasting(Set<String> lines) {
        return lines.stream().filter(line -> !isExpiring(line)).toList();
    }

    private static Set<String> lines(SnapshotInfo info) {
        Set<String> lines = new TreeSet<>(Set.of("auth " + info.auth().isEnabled()));
        info.leases().forEach(lease -> lines.add(lease(lease.id(), lease.grantedSeconds())));
        info.auth().users().forEach(user -> lines.add(user(user.name(), user.roles(), user.noPassword())));
        info.auth().roles().forEach(role -> lines.add(role(role.name(), role.permissions())));
        return lines;
    }
}
