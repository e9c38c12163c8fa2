package io.e3fx.app.session.maintenance;

import io.e3fx.app.session.members.ObservedMembers;
import io.e3fx.client.Attempt;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.SnapshotStream;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Fake members that record maintenance requests. A member's port equals its number: etcd1 is at port 1. */
public final class FakeMaintenance implements Maintenance, ClusterMaintenance.Quotas {

    public OptionalLong quotaBytes = OptionalLong.empty();

    /** The recorded operations, in order. */
    public final List<String> done = new ArrayList<>();

    /** The alarms that the members report. */
    public List<Alarm> alarms = List.of();

    /** Whether the user's requests are denied. */
    public boolean rejects;

    /** The member whose defragmentation is the first request to be denied. */
    public int failingPort;

    /** The cluster's revision; absent without quorum. */
    public OptionalLong revision = OptionalLong.of(22);

    /** The database revision of each member, by port. Members without an entry are at revision 22. */
    public final Map<Integer, Long> revisions = new HashMap<>();

    /** The ports of the members that serve no linearizable read. */
    public Set<Integer> partitioned = Set.of();

    /** The function that is applied to a snapshot's bytes on download. A test can set it to corrupt the snapshot. */
    public UnaryOperator<byte[]> transfer = bytes -> bytes;

    public static ObservedMember learner(int number, ObservedMember.ObservedState observedState) {
        return member(number, observedState, 10, true);
    }

    public static ObservedMember member(int number, ObservedMember.ObservedState observedState) {
        return member(number, observedState, 10, false);
    }

    static ObservedMember member(
            int number, ObservedMember.ObservedState observedState, long revision, boolean isLearner) {
        return ObservedMembers.of(
                Integer.toHexString(number),
                "etcd" + number,
                Optional.of(URI.create("http://127.0.0.1:" + number)),
                observedState,
                OptionalLong.of(2),
                OptionalLong.of(10),
                OptionalLong.of(revision),
                Optional.empty(),
                Optional.empty(),
                isLearner,
                Optional.empty());
    }

    @Override
    public Status status(Endpoint member) throws EtcdException {
        check();
        long bytes = done.contains("defragment " + member.port()) ? 500_000 : 20_000_000;
        return new Status(
                "3.5.30", bytes, 400_000, OptionalLong.empty(), false, new Errors(alarms, List.of()), Optional.empty());
    }

    @Override
    public KeysHash hashKeys(Endpoint member, long at) {
        return new KeysHash(at, 0, 0);
    }

    @Override
    public OptionalLong revision() throws EtcdException {
        check();
        return revision;
    }

    @Override
    public void catchUp(Endpoint member) throws EtcdException {
        if (partitioned.contains(member.port())) {
            IOException timeout = new IOException("request timed out");
            throw new UnavailableException(List.of(Attempt.of(member, timeout)), timeout);
        }
    }

    @Override
    public void compact(long index) throws EtcdException {
        check();
        if (done.contains("compact " + index)) {
            throw new RejectedException(EtcdError.of(Reason.COMPACTED, 400, "compacted"));
        }
        done.add("compact " + index);
    }

    @Override
    public void compactPhysically(Endpoint member, long revision) {
        done.add("compact " + revision + " at " + member.port());
    }

    @Override
    public void requireRoot() throws EtcdException {
        check();
    }

    @Override
    public OptionalLong read(ObservedMember member) {
        return quotaBytes;
    }

    @Override
    public void defragment(Endpoint member) throws EtcdException {
        rejects |= member.port() == failingPort;
        check();
        done.add("defragment " + member.port());
    }

    @Override
    public void disarm(Alarm alarm) throws EtcdException {
        check();
        done.add("disarm " + alarm.kind());
        alarms = List.of();
    }

    @Override
    public void moveLeader(Endpoint leader, String memberId) throws EtcdException {
        check();
        done.add("lead " + leader.port() + " > " + memberId);
    }

    @Override
    public void snapshot(Endpoint member, ChunkSink parts) throws EtcdException, IOException {
        check();
        done.add("snapshot " + member.port());
        long stored = revisions.getOrDefault(member.port(), 22L);
        var auth = new SnapshotInfo.Auth(false, 1, List.of(), List.of());
        byte[] bytes = transfer.apply(
                new SnapshotStream(new SnapshotInfo(stored, stored, List.of(), auth, 1, 1, "3.5.0"), List.of())
                        .readAllBytes());
        if (parts.accept(Arrays.copyOf(bytes, 2), bytes.length - 2)) {
            parts.accept(Arrays.copyOfRange(bytes, 2, bytes.length), 0);
        }
    }

    private void check() throws EtcdException {
        if (rejects) {
            throw new RejectedException(
                    EtcdError.of(Reason.PERMISSION_DENIED, 403, "permission denied"), Endpoint.parse("127.0.0.1:1"));
        }
    }
}
