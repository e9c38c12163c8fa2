package io.e3fx.app.session;

import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Maintenance;
import io.e3fx.launcher.client.RefusedException;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Members that note what they are told to do. Each is at a port of its own: etcd1 at 1. */
public final class FakeMaintenance implements Maintenance, ClusterMaintenance.Quotas {

    /** The quota of each member. */
    public OptionalLong quotaBytes = OptionalLong.empty();

    /** What was done, in order. */
    public final List<String> done = new ArrayList<>();

    /** What the members complain of. */
    public List<Alarm> alarms = List.of();

    /** Whether the user may do nothing. */
    public boolean refuses;

    /** The member of this number. */
    public static MemberView member(int number, MemberView.Standing standing) {
        return new MemberView(
                Integer.toHexString(number),
                "etcd" + number,
                Optional.of(URI.create("http://127.0.0.1:" + number)),
                standing,
                OptionalLong.of(2),
                OptionalLong.of(10),
                OptionalLong.of(10),
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public Status status(Endpoint member) throws EtcdException {
        check();
        long bytes = done.contains("defragment " + member.port()) ? 500_000 : 20_000_000;
        return new Status("3.5.30", bytes, 400_000, OptionalLong.empty(), false, alarms);
    }

    @Override
    public void compact(long index) throws EtcdException {
        check();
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
    public OptionalLong cached(MemberView member) {
        return quotaBytes;
    }

    @Override
    public OptionalLong read(MemberView member) {
        return quotaBytes;
    }

    @Override
    public void defragment(Endpoint member) throws EtcdException {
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
    public void snapshot(Endpoint member, Parts parts) throws EtcdException, IOException {
        check();
        if (parts.take(new byte[] {1, 2}, 2)) {
            parts.take(new byte[] {3, 4}, 0);
        }
    }

    private void check() throws EtcdException {
        if (refuses) {
            throw new RefusedException(
                    new EtcdError(
                            403,
                            OptionalInt.of(ErrorCode.UNAUTHORIZED),
                            "permission denied",
                            Optional.empty(),
                            OptionalLong.empty()),
                    Endpoint.parse("127.0.0.1:1"));
        }
    }
}
