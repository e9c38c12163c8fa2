package io.e3fx.client.v3;

import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.GrpcException;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.rpc.V3Transport;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.AlarmType;
import io.e3fx.messages.AuthUserListRequest;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.DefragmentRequest;
import io.e3fx.messages.HashKVRequest;
import io.e3fx.messages.HashKVResponse;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.SnapshotRequest;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A client of the Maintenance service and of KV compaction. Thread-safe. */
final class V3Maintenance implements Maintenance {

    private final V3Calls calls;

    V3Maintenance(V3Calls calls) {
        this.calls = calls;
    }

    @Override
    public Status status(Endpoint member) throws EtcdException, InterruptedException {
        return status(calls.via(member)
                .call(V3Method.STATUS, StatusRequest.getDefaultInstance())
                .value());
    }

    static Status status(StatusResponse status) {
        return new Status(
                status.getVersion(),
                status.getDbSize(),
                status.getDbSizeInUse(),
                status.getDbSizeQuota() > 0 ? OptionalLong.of(status.getDbSizeQuota()) : OptionalLong.empty(),
                status.getIsLearner(),
                Errors.parse(status.getErrorsList()),
                Optional.of(status.getDowngradeInfo().getTargetVersion())
                        .filter(_ -> status.getDowngradeInfo().getEnabled()));
    }

    @Override
    public KeysHash hashKeys(Endpoint member, long revision) throws EtcdException, InterruptedException {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        HashKVResponse hash =
                calls.withLongTimeouts(member).call(V3Method.HASH_KV, request).value();
        return new KeysHash(
                revision > 0 ? revision : hash.getHeader().getRevision(), hash.getCompactRevision(), hash.getHash());
    }

    static Errors errors(AlarmResponse response) {
        return Errors.parse(response.getAlarmsList().stream()
                .map(alarm -> "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + alarm.getAlarm())
                .toList());
    }

    @Override
    public OptionalLong revision() throws EtcdException, InterruptedException {
        try {
            return OptionalLong.of(calls.currentRevision());
        } catch (UnavailableException _) {
            return OptionalLong.empty();
        }
    }

    @Override
    public void catchUp(Endpoint member) throws EtcdException, InterruptedException {
        try {
            var _ = calls.via(member).currentRevision();
        } catch (EtcdException failure) {
            // A diverged member has caught up with the log, although its lower revision looks like a rollback.
            if (!failure.is(EtcdException.Reason.OTHER_CLUSTER) || !calls.hasDiverged(member)) {
                throw failure;
            }
        }
    }

    @Override
    public void compact(long index) throws EtcdException, InterruptedException {
        calls.call(
                V3Method.COMPACT,
                CompactionRequest.newBuilder().setRevision(index).build());
    }

    @Override
    public void compactPhysically(Endpoint member, long revision) throws EtcdException, InterruptedException {
        calls.withLongTimeouts(member)
                .call(
                        V3Method.COMPACT,
                        CompactionRequest.newBuilder()
                                .setRevision(revision)
                                .setPhysical(true)
                                .build());
    }

    @Override
    public void requireRoot() throws EtcdException, InterruptedException {
        calls.call(V3Method.USERS, AuthUserListRequest.getDefaultInstance());
    }

    @Override
    public void defragment(Endpoint member) throws EtcdException, InterruptedException {
        calls.withLongTimeouts(member).call(V3Method.DEFRAGMENT, DefragmentRequest.getDefaultInstance());
    }

    @Override
    public void disarm(Alarm alarm) throws EtcdException, InterruptedException {
        calls.call(
                V3Method.ALARM,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(Long.parseUnsignedLong(alarm.memberId(), 16))
                        .setAlarm(
                                switch (alarm.kind()) {
                                    case NOSPACE -> AlarmType.NOSPACE;
                                    case CORRUPT -> AlarmType.CORRUPT;
                                })
                        .build());
    }

    @Override
    public void moveLeader(Endpoint leader, String memberId) throws EtcdException, InterruptedException {
        calls.via(leader)
                .call(
                        V3Method.MOVE_LEADER,
                        MoveLeaderRequest.newBuilder()
                                .setTargetID(Long.parseUnsignedLong(memberId, 16))
                                .build());
    }

    @Override
    public void snapshot(Endpoint member, ChunkSink parts) throws EtcdException, IOException, InterruptedException {
        V3Calls.Opened<SnapshotResponse> opened =
                calls.withLongTimeouts(member).open(V3Method.SNAPSHOT, List.of(SnapshotRequest.getDefaultInstance()));
        try (V3Transport.Responses<SnapshotResponse> response = opened.response()) {
            Optional<SnapshotResponse> part = Optional.of(opened.first().value());
            while (part.isPresent()
                    && parts.accept(
                            part.get().getBlob().toByteArray(), part.get().getRemainingBytes())) {
                part = next(response, member);
            }
        }
    }

    private static Optional<SnapshotResponse> next(V3Transport.Responses<SnapshotResponse> response, Endpoint member)
            throws EtcdException, InterruptedException {
        try {
            return response.next();
        } catch (GrpcException rejection) {
            throw new UnavailableException(member, new IOException(rejection.text(), rejection));
        } catch (InterruptedIOException e) {
            throw EndpointRotation.interruption(e);
        } catch (IOException e) {
            throw new UnavailableException(member, e);
        }
    }
}
