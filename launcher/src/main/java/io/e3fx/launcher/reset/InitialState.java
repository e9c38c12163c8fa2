package io.e3fx.launcher.reset;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.reset.v2.V2InitialState;
import io.e3fx.messages.DeleteRangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The keys and leases with which a cluster started. Immutable. */
public final class InitialState {
    public static final InitialState EMPTY = new InitialState(V3InitialState.EMPTY, V2InitialState.EMPTY);

    /** One pass corrects the keys and the next proves it. The others allow for requests that were still in flight. */
    static final int MAX_PASSES = 5;

    private final V3InitialState v3Keys;
    private final V2InitialState v2Keys;

    private InitialState(V3InitialState v3Keys, V2InitialState v2Keys) {
        this.v3Keys = v3Keys;
        this.v2Keys = v2Keys;
    }

    /** Records a cluster that nobody writes to. The v3 keys go to {@code file}, which must outlive the result. */
    public static InitialState read(V3Client v3, V2Client v2, Path file)
            throws EtcdException, IOException, InterruptedException {
        return new InitialState(V3InitialState.read(v3, file), V2InitialState.read(v2));
    }

    /**
     * Returns the cluster to this state, and waits until each of the client's endpoints has applied the result.
     *
     * @return whether a comparison has found no difference; false if another client keeps writing
     */
    public boolean restore(V3Client v3, V2Client v2) throws EtcdException, IOException, InterruptedException {
        Retries retries = Retries.forTask(v3.calls().scheduler(), () -> false);
        boolean mayHaveAlarm = true;
        boolean hasV2Differed = true;
        for (int pass = 1; pass <= MAX_PASSES; pass++) {
            try {
                awaitMembers(v3, retries);
                if (mayHaveAlarm) {
                    clearQuotaAlarms(v3);
                    mayHaveAlarm = false;
                }
                boolean hasV3Differed = v3Keys.restore(v3);
                hasV2Differed = hasV2Differed && v2Keys.restore(v2);
                if (!hasV2Differed && !hasV3Differed) {
                    return true;
                }
            } catch (EtcdException e) {
                // A pass compares before it writes, so it can be repeated after an election or a concurrent write.
                if (pass == MAX_PASSES) {
                    throw e;
                }
                mayHaveAlarm = true;
            }
        }
        return false;
    }

    /** A member lists leases from its own state, and the next test may read from it without a quorum. */
    private static void awaitMembers(V3Client v3, Retries retries) throws EtcdException, InterruptedException {
        var _ = InFlight.map(v3.calls().scheduler(), v3.endpoints(), member -> retries.repeat(v3.via(member)::confirm));
    }

    /** Deletes all v3 keys and their history if they have filled the quota, so that the recorded ones fit again. */
    private static void clearQuotaAlarms(V3Client v3) throws EtcdException, InterruptedException {
        List<Maintenance.Alarm> alarms = v3.listAlarms().alarms().stream()
                .filter(alarm -> alarm.kind() == Maintenance.Alarm.Kind.NOSPACE)
                .toList();
        if (alarms.isEmpty()) {
            return;
        }
        DeleteRangeRequest all = DeleteRangeRequest.newBuilder()
                .setKey(ByteRange.ALL.key())
                .setRangeEnd(ByteRange.ALL.rangeEnd())
                .build();
        long revision =
                v3.calls().call(V3Method.DELETE_RANGE, all).value().getHeader().getRevision();
        try {
            v3.maintenance().compact(revision);
        } catch (RejectedException e) {
            if (!e.is(EtcdException.Reason.COMPACTED)) {
                throw e;
            }
        }
        for (Maintenance.Alarm alarm : alarms) {
            v3.maintenance().disarm(alarm);
        }
    }
}
