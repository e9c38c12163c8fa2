package io.e3fx.launcher.recovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.Compare;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes to real etcd as Kubernetes does, including outdated guards, repeated creates and leases. */
final class GuardedWorkload {
    private final EtcdUnderTest etcd;
    private final Random random;
    private final Map<String, Long> revisions = new HashMap<>();
    private final Map<String, Long> formerRevisions = new HashMap<>();
    private final Set<String> written = new HashSet<>();
    private int keyCount;
    private long lease = 1;
    private long revision;

    GuardedWorkload(EtcdUnderTest etcd, Random random) throws Exception {
        this.etcd = etcd;
        this.random = random;
        grant();
    }

    long revision() {
        return revision;
    }

    /** Returns the keys that were put or deleted since the last call. */
    Set<String> takeWritten() {
        Set<String> keys = Set.copyOf(written);
        written.clear();
        return keys;
    }

    void create(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            put("/things/" + keyCount++);
        }
    }

    void run(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            String key = "/things/" + random.nextInt(keyCount);
            switch (random.nextInt(10)) {
                case 0 -> create(1);
                case 1 -> delete(key);
                case 2 -> send(key, formerRevisions.getOrDefault(key, 0L), put(key, 0));
                case 3 -> send("/events/" + revision, 0, put("/events/" + revision, lease));
                case 4, 5 -> put(key);
                default -> put("/beats/" + random.nextInt(3));
            }
            if (random.nextInt(100) == 0) {
                etcd.read("Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(lease++));
                grant();
            }
        }
    }

    void put(String key) throws Exception {
        send(key, revisions.getOrDefault(key, 0L), put(key, 0));
    }

    void delete(String key) throws Exception {
        var delete = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
        send(key, revisions.getOrDefault(key, 0L), RequestOp.newBuilder().setRequestDeleteRange(delete));
    }

    void compact(long keptRevisions) throws Exception {
        etcd.read(
                "KV/Compact",
                CompactionRequest.newBuilder()
                        .setRevision(revision - keptRevisions)
                        .setPhysical(true));
    }

    /** Returns the database after a commit, which the hash request forces. */
    byte[] commit() throws Exception {
        etcd.read("Maintenance/Hash", Empty.newBuilder());
        return Files.readAllBytes(etcd.directory(0).resolve("member/snap/db"));
    }

    Map<String, ByteString> values() throws Exception {
        var all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/"))
                .setRangeEnd(ByteString.copyFromUtf8("0"));
        return RangeResponse.parseFrom(etcd.read("KV/Range", all)).getKvsList().stream()
                .collect(Collectors.toMap(pair -> pair.getKey().toStringUtf8(), KeyValue::getValue));
    }

    private void grant() throws Exception {
        etcd.read(
                "Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setID(lease).setTTL(3600));
    }

    private RequestOp.Builder put(String key, long onLease) {
        byte[] value = new byte[random.nextInt(200, random.nextInt(20) == 0 ? 12_000 : 1200)];
        random.nextBytes(value);
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(value))
                        .setLease(onLease));
    }

    private void send(String key, long guard, RequestOp.Builder change) throws Exception {
        var compare = Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(guard);
        var done = TxnResponse.parseFrom(
                etcd.read("KV/Txn", TxnRequest.newBuilder().addCompare(compare).addSuccess(change)));
        revision = done.getHeader().getRevision();
        if (done.getSucceeded()) {
            formerRevisions.put(key, guard);
            revisions.put(key, change.hasRequestPut() ? revision : 0);
            written.add(key);
        }
    }
}
