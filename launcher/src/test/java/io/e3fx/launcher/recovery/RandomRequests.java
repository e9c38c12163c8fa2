package io.e3fx.launcher.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.messages.AlarmMember;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleDeleteRequest;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.AuthRoleRevokePermissionRequest;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserChangePasswordRequest;
import io.e3fx.messages.AuthUserDeleteRequest;
import io.e3fx.messages.AuthUserGrantRoleRequest;
import io.e3fx.messages.AuthUserRevokeRoleRequest;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.Compare;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.Permission;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.UserAddOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Sends seeded requests to etcd, many of which fail, and records its state after each. */
final class RandomRequests {
    static final String ALICE = "alice";

    private static final String ROOT = EtcdUnderTest.ROOT;
    private static final List<String> USERS = List.of(ALICE, "bob", "carol");
    private static final List<String> ROLES = List.of("r1", "r2", "r3");

    private final Random random;
    private final EtcdUnderTest etcd;
    private final EtcdHistory history;
    private final boolean isAmbiguous;
    private final List<Long> leases = new ArrayList<>();
    private boolean hasAccounts;
    private boolean isAuthEnabled;
    private boolean isFull;

    /**
     * Reads the initial state.
     *
     * @param isAmbiguous whether to include requests whose outcome the log does not determine
     */
    RandomRequests(Random random, EtcdUnderTest etcd, EtcdHistory history, boolean isAmbiguous) throws Exception {
        this.random = random;
        this.etcd = etcd;
        this.history = history;
        this.isAmbiguous = isAmbiguous;
        history.observe(etcd, true, true);
        grantLease(ROOT);
    }

    static boolean hasPassword(String user) {
        return user.equals(ROOT) || user.equals(ALICE);
    }

    void run(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            int choice = random.nextInt(100);
            String user = isFull && !isAmbiguous
                    ? ROOT
                    : pick(List.of(ROOT, ROOT, ROOT, ROOT, ROOT, ALICE, ALICE, ALICE, EtcdUnderTest.ANONYMOUS));
            boolean isFree = isAmbiguous || !isAuthEnabled || user.equals(ROOT);
            if (choice < 28) {
                send(user, "KV/Put", put(true));
            } else if (choice < 36) {
                send(user, "KV/DeleteRange", delete(true));
            } else if (choice < 66) {
                send(user, "KV/Txn", txn(isFree, 0));
            } else if (choice < 78) {
                changeLease(user);
            } else if (choice < 81) {
                long revision = Math.max(1, history.revision() + 2 - random.nextInt(20));
                send(
                        ROOT,
                        "KV/Compact",
                        CompactionRequest.newBuilder().setRevision(revision).setPhysical(chance(2)));
            } else if (choice < (isFull ? 100 : 82)) {
                setFull(!isFull);
            } else if (hasAccounts) {
                changeAccounts(user);
            } else {
                send(user, "KV/Put", put(true));
            }
        }
    }

    private void send(String user, String method, Message.Builder request) throws Exception {
        etcd.send(user, method, request);
        history.observe(etcd, method.startsWith("Lease/"), method.startsWith("Auth/"));
    }

    /** Makes a revision with a value that no other cluster has. etcd 3.4 then saves its index. */
    void write() throws Exception {
        setFull(false);
        etcd.read("KV/Put", PutRequest.newBuilder().setKey(key()).setValue(text("unique " + random.nextLong())));
        history.observe(etcd, false, false);
    }

    /** Fills a segment of the WAL with transactions that store nothing. */
    void fillSegment() {
        var compare = Compare.newBuilder()
                .setKey(text("absent"))
                .setTarget(Compare.CompareTarget.VALUE)
                .setValue(ByteString.copyFrom(new byte[1_500_000]));
        for (int i = 0; i < 43; i++) {
            var txn = TxnRequest.newBuilder()
                    .addCompare(compare)
                    .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete(true)));
            assertThat(etcd.send(ROOT, "KV/Txn", txn)).isTrue();
        }
    }

    void expireLease() throws Exception {
        setFull(false);
        long id = EtcdHistory.EXPIRING_LEASE;
        send(ROOT, "Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setID(id).setTTL(1));
        send(ROOT, "KV/Put", PutRequest.newBuilder().setKey(key()).setLease(id));
        send(ROOT, "KV/Put", PutRequest.newBuilder().setKey(key()).setLease(id));
        ClusterFixture.await("the lease expires", ClusterFixture.TIMEOUT, () -> {
            history.observe(etcd, true, false);
            return !history.hasExpiringLease();
        });
        history.observe(etcd, true, false);
    }

    /** Raises NOSPACE with a value that exceeds the quota, or disarms it. */
    void setFull(boolean full) throws Exception {
        if (full) {
            var value = ByteString.copyFrom(new byte[EtcdUnderTest.QUOTA_BYTES]);
            send(ROOT, "KV/Put", PutRequest.newBuilder().setKey(key()).setValue(value));
        } else if (isFull) {
            for (AlarmMember alarm : AlarmResponse.parseFrom(etcd.read("Maintenance/Alarm", Empty.newBuilder()))
                    .getAlarmsList()) {
                etcd.read(
                        "Maintenance/Alarm",
                        AlarmRequest.newBuilder()
                                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                                .setMemberID(alarm.getMemberID())
                                .setAlarm(alarm.getAlarm()));
            }
        }
        isFull = full;
    }

    private void changeLease(String user) throws Exception {
        if (chance(2)) {
            send(user, "Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(lease()));
        } else {
            grantLease(user);
        }
    }

    private void grantLease(String user) throws Exception {
        long id = isAmbiguous && !leases.isEmpty() && chance(3) ? lease() : random.nextLong(1000, Long.MAX_VALUE);
        leases.add(id);
        send(user, "Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setID(id).setTTL(random.nextInt(3600, 7200)));
    }

    private long lease() {
        return pick(leases.subList(Math.max(0, leases.size() - 3), leases.size()));
    }

    /** Adds root, and a user who may write some keys, and enables auth. */
    void enableAuth() throws Exception {
        hasAccounts = true;
        addUser(ROOT, ROOT);
        send(
                ROOT,
                "Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT));
        addUser(ROOT, ALICE);
        addUser(ROOT, "bob");
        send(ROOT, "Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName("r1"));
        send(
                ROOT,
                "Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser(ALICE).setRole("r1"));
        grantPermission(ROOT, "r1", 'a', Permission.Type.READWRITE);
        setAuth(true);
    }

    private void setAuth(boolean isEnabled) throws Exception {
        etcd.read(isEnabled ? "Auth/AuthEnable" : "Auth/AuthDisable", Empty.newBuilder());
        isAuthEnabled = isEnabled;
        etcd.forgetTokens();
        history.observe(etcd, false, true);
    }

    private void changeAccounts(String caller) throws Exception {
        String user = pick(USERS);
        String role = pick(ROLES);
        String other = pick(USERS.subList(1, 3));
        char first = (char) ('a' + random.nextInt(4));
        switch (random.nextInt(12)) {
            case 0 -> addUser(caller, other);
            case 1 ->
                send(
                        caller,
                        "Auth/UserDelete",
                        AuthUserDeleteRequest.newBuilder().setName(other));
            case 2 -> {
                String password = "password " + random.nextInt();
                var change =
                        AuthUserChangePasswordRequest.newBuilder().setName(user).setPassword(password);
                if (!user.equals(ALICE)) {
                    send(caller, "Auth/UserChangePassword", change);
                } else if (chance(3)) {
                    // This is rare, because each replay of etcd 3.4's log hashes the password again.
                    etcd.read("Auth/UserChangePassword", change);
                    etcd.setPassword(user, password);
                }
            }
            case 3, 4 ->
                send(
                        caller,
                        "Auth/UserGrantRole",
                        AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role));
            case 5 ->
                send(
                        caller,
                        "Auth/UserRevokeRole",
                        AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role));
            case 6 ->
                send(caller, "Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName(role));
            case 7 ->
                send(
                        caller,
                        "Auth/RoleDelete",
                        AuthRoleDeleteRequest.newBuilder().setRole(pick(ROLES.subList(1, 3))));
            case 8, 9 -> grantPermission(caller, role, first, Permission.Type.forNumber(random.nextInt(3)));
            case 10 ->
                send(
                        caller,
                        "Auth/RoleRevokePermission",
                        AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole(role)
                                .setKey(text("" + first))
                                .setRangeEnd(text("" + (char) (first + 2))));
            default -> setAuth(!isAuthEnabled);
        }
    }

    private void addUser(String caller, String name) throws Exception {
        var request = AuthUserAddRequest.newBuilder().setName(name);
        if (hasPassword(name)) {
            etcd.setPassword(name, "secret");
            request.setPassword("secret");
        } else {
            request.setOptions(UserAddOptions.newBuilder().setNoPassword(true));
        }
        send(caller, "Auth/UserAdd", request);
    }

    private void grantPermission(String caller, String role, char first, Permission.Type type) throws Exception {
        var permission = Permission.newBuilder()
                .setPermType(type)
                .setKey(text("" + first))
                .setRangeEnd(text("" + (char) (first + 2)));
        send(
                caller,
                "Auth/RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(permission));
    }

    /** @param isFree whether to use what etcd's releases check differently for a user without the root role */
    private TxnRequest.Builder txn(boolean isFree, int depth) {
        var txn = TxnRequest.newBuilder();
        for (int i = random.nextInt(isFree ? 0 : 1, 3); i > 0; i--) {
            txn.addCompare(compare(isFree));
        }
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            txn.addSuccess(operation(isFree, depth));
        }
        if (chance(2)) {
            txn.addFailure(operation(isFree, depth));
        }
        return txn;
    }

    private RequestOp.Builder operation(boolean isFree, int depth) {
        var op = RequestOp.newBuilder();
        int choice = random.nextInt(10);
        if (choice < 2 && isFree && depth < 2) {
            TxnRequest.Builder nested = txn(true, depth + 1);
            return op.setRequestTxn(isAmbiguous ? nested : disjoint(nested, "/" + random.nextInt(1000)));
        }
        if (choice < 4 && isFree) {
            // Only the member that proposed a transaction checks its top-level ranges.
            boolean isPinned = (isAmbiguous || depth > 0) && chance(2);
            long revision = isPinned ? random.nextLong(1, history.revision() + 5) : 0;
            return op.setRequestRange(RangeRequest.newBuilder().setKey(key()).setRevision(revision));
        }
        return choice == 4 ? op.setRequestDeleteRange(delete(isFree)) : op.setRequestPut(put(isFree));
    }

    /** Moves a nested transaction's puts out of all deleted ranges, because etcd overlooks some such overlaps. */
    private static TxnRequest.Builder disjoint(TxnRequest.Builder txn, String suffix) {
        Stream.concat(txn.getSuccessBuilderList().stream(), txn.getFailureBuilderList().stream())
                .filter(RequestOp.Builder::hasRequestPut)
                .map(RequestOp.Builder::getRequestPutBuilder)
                .forEach(put -> put.setKey(text("n").concat(put.getKey()).concat(text(suffix))));
        return txn;
    }

    private Compare.Builder compare(boolean isFree) {
        KeyValue known = history.keys().isEmpty() || chance(4)
                ? KeyValue.newBuilder().setKey(key()).build()
                : pick(history.keys());
        var compare = Compare.newBuilder()
                .setKey(known.getKey())
                .setResultValue(chance(3) ? random.nextInt(4) : 0)
                .setTargetValue(random.nextInt(5));
        if (chance(8)) {
            compare.setRangeEnd(rangeEnd(known.getKey(), isFree));
        }
        return switch (compare.getTarget()) {
            case VERSION -> compare.setVersion(known.getVersion());
            case CREATE -> compare.setCreateRevision(known.getCreateRevision());
            case MOD -> compare.setModRevision(known.getModRevision());
            case VALUE -> compare.setValue(known.getValue());
            case LEASE, UNRECOGNIZED -> compare.setLease(known.getLease());
        };
    }

    private PutRequest.Builder put(boolean isFree) {
        var put = PutRequest.newBuilder().setKey(key()).setPrevKv(isFree && chance(5));
        if (chance(20)) {
            put.setIgnoreValue(true);
        } else {
            byte[] value = new byte[chance(12) ? random.nextInt(5000) : random.nextInt(3)];
            random.nextBytes(value);
            put.setValue(ByteString.copyFrom(value));
        }
        return chance(20) ? put.setIgnoreLease(true) : put.setLease(isFree && chance(4) ? lease() : 0);
    }

    private DeleteRangeRequest.Builder delete(boolean isFree) {
        ByteString key = key();
        var delete = DeleteRangeRequest.newBuilder().setKey(key).setPrevKv(chance(4));
        return chance(3) ? delete.setRangeEnd(rangeEnd(key, isFree)) : delete;
    }

    /** Returns the end of a prefix, or any key, which may leave the range empty. */
    private ByteString rangeEnd(ByteString key, boolean isFree) {
        return isFree && chance(3) ? key() : key.substring(0, 1).concat(text("~"));
    }

    private ByteString key() {
        return text((char) ('a' + random.nextInt(4)) + "/" + random.nextInt(5));
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private boolean chance(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
