package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.messages.AlarmMember;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmRequest.AlarmAction;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.AlarmType;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.CompactionResponse;
import io.e3fx.messages.DefragmentRequest;
import io.e3fx.messages.DefragmentResponse;
import io.e3fx.messages.DowngradeRequest;
import io.e3fx.messages.DowngradeRequest.DowngradeAction;
import io.e3fx.messages.FreedDisk;
import io.e3fx.messages.HashKVRequest;
import io.e3fx.messages.HashKVResponse;
import io.e3fx.messages.HashRequest;
import io.e3fx.messages.HashResponse;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.MoveLeaderResponse;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.machine.NotPossibleException;
import org.junit.jupiter.api.Test;

/** Tests the Maintenance service against the recorded cases in 05-compaction.json and 09-cluster.json. */
class MaintenanceServiceTest {
    private static final String SERVICE = "/etcdserverpb.Maintenance/";
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final PutRequest PAIR =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();

    private final ServedMethods methods = new ServedMethods();
    private final long self = methods.member.self().id().value();

    @Test
    void statusReportsMemberState() {
        StatusResponse empty = status();
        put(3);

        assertThat(empty.getVersion()).isEqualTo("3.5.30");
        assertThat(empty.getLeader()).isEqualTo(self);
        assertThat(empty.getRaftIndex()).isEqualTo(10);
        assertThat(empty.getRaftTerm()).isEqualTo(1);
        assertThat(empty.getErrorsList()).isEmpty();
        assertThat(empty.getDbSize()).isPositive();
        assertThat(empty.getDbSizeQuota())
                .isPositive()
                .isEqualTo(methods.consensus.applied().state().v3QuotaBytes());
        assertThat(status().getDbSize()).isGreaterThan(empty.getDbSize());
        assertThat(status().getHeader().getRevision()).isEqualTo(4);
    }

    @Test
    void statusReportsMissingLeader() {
        methods.consensus.loseLeader();

        assertThat(status().getErrorsList()).containsExactly("etcdserver: no leader");
        assertThat(status().getLeader()).isZero();
    }

    @Test
    void manualAlarmRejectsWritesUntilDisarmed() {
        AlarmMember alarm = AlarmMember.newBuilder()
                .setMemberID(self)
                .setAlarm(AlarmType.NOSPACE)
                .build();
        assertThat(alarm(AlarmAction.ACTIVATE).getAlarmsList()).containsExactly(alarm);
        assertThat(alarm(AlarmAction.GET).getAlarmsList()).containsExactly(alarm);

        assertThat(methods.rejection(PUT, PAIR))
                .isEqualTo(new CallStatus(StatusCode.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"));
        assertThat(status().getErrorsList())
                .containsExactly("memberID:" + Long.toUnsignedString(self) + " alarm:NOSPACE ");

        assertThat(alarm(AlarmAction.DEACTIVATE).getAlarmsList()).containsExactly(alarm);
        assertThat(alarm(AlarmAction.GET).getAlarmsList()).isEmpty();
        put(1);
    }

    @Test
    void statusOmitsTheMemberOfAnAlarmThatHasNone() {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmAction.ACTIVATE)
                .setAlarm(AlarmType.CORRUPT)
                .build();
        methods.response(SERVICE + "Alarm", request, AlarmResponse.class);

        assertThat(status().getErrorsList()).containsExactly("alarm:CORRUPT ");
    }

    @Test
    void listingAlarmsGoesThroughTheRaftLog() {
        StatusResponse before = status();

        alarm(AlarmAction.GET);

        assertThat(status().getRaftAppliedIndex()).isEqualTo(before.getRaftAppliedIndex() + 1);
        assertThat(status().getHeader().getRevision())
                .isEqualTo(before.getHeader().getRevision());
    }

    @Test
    void activatingAlarmWithoutTypeChangesNothing() {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmAction.ACTIVATE)
                .setMemberID(1)
                .build();

        assertThat(methods.response(SERVICE + "Alarm", request, AlarmResponse.class)
                        .getAlarmsList())
                .isEmpty();
        assertThat(alarm(AlarmAction.GET).getAlarmsList()).isEmpty();
    }

    @Test
    void physicalCompactionRespondsAfterHistoryIsFreed() {
        put(3000);

        CompactionResponse done =
                compact(CompactionRequest.newBuilder().setRevision(3000).setPhysical(true));

        assertThat(done.getHeader().getRevision()).isEqualTo(3001);
        assertThat(needsSweep()).isFalse();
    }

    @Test
    void defragmentationFreesCompactedHistory() {
        put(3000);
        compact(CompactionRequest.newBuilder().setRevision(3001));
        assertThat(needsSweep()).isTrue();

        DefragmentResponse done = methods.response(
                SERVICE + "Defragment", DefragmentRequest.getDefaultInstance(), DefragmentResponse.class);

        assertThat(done).isEqualTo(FreedDisk.response(false));
        assertThat(needsSweep()).isFalse();
    }

    @Test
    void hashOfRevisionIsUnchangedByLaterWritesAndByFreeingHistory() {
        put(3);
        int atThree = hash(3).getHash();
        put(1);
        assertThat(hash(3).getHash()).isEqualTo(atThree).isNotEqualTo(hash(0).getHash());
        assertThat(hash(3).getHashRevision()).isEqualTo(3);
        assertThat(hash(0).getHashRevision()).isEqualTo(5);

        compact(CompactionRequest.newBuilder().setRevision(4));
        HashKVResponse unswept = hash(5);
        put(1);

        assertThat(hash(5).getHash()).isEqualTo(unswept.getHash());
        assertThat(unswept.getCompactRevision()).isEqualTo(4);
        HashResponse whole = methods.response(SERVICE + "Hash", HashRequest.getDefaultInstance(), HashResponse.class);
        assertThat(whole.getHash()).isEqualTo(hash(0).getHash());
    }

    @Test
    void compactedAndFutureRevisionsHaveNoHash() {
        put(3);
        compact(CompactionRequest.newBuilder().setRevision(4));

        assertThat(methods.rejection(SERVICE + "HashKV", hashRequest(3)).message())
                .isEqualTo("etcdserver: mvcc: required revision has been compacted");
        assertThat(methods.rejection(SERVICE + "HashKV", hashRequest(9)).message())
                .isEqualTo("etcdserver: mvcc: required revision is a future revision");
    }

    @Test
    void transfersLeadershipOnlyToMembers() {
        MoveLeaderRequest request =
                MoveLeaderRequest.newBuilder().setTargetID(self).build();
        methods.response(SERVICE + "MoveLeader", request, MoveLeaderResponse.class);
        assertThat(methods.administration.madeLeader())
                .contains(methods.member.self().id());

        assertThat(moveLeaderError(1)).isEqualTo("etcdserver: bad leader transferee");
        methods.administration.failWith(new NotPossibleException("it is 2000 entries behind"));
        assertThat(moveLeaderError(self))
                .isEqualTo("etcdserver: leadership transfer failed: it is 2000 entries behind");
        methods.consensus.loseLeader();
        assertThat(moveLeaderError(self)).isEqualTo("etcdserver: not leader");
    }

    @Test
    void rejectsEveryDowngradeTarget() {
        String badFormat = "etcdserver: wrong downgrade target version format";
        String badVersion = "etcdserver: invalid downgrade target version";

        assertThat(downgrade(DowngradeAction.VALIDATE, "")).isEqualTo(badFormat);
        assertThat(downgrade(DowngradeAction.VALIDATE, "x")).isEqualTo(badFormat);
        assertThat(downgrade(DowngradeAction.ENABLE, "3.3")).isEqualTo(badVersion);
        assertThat(downgrade(DowngradeAction.VALIDATE, "3.5.0")).isEqualTo(badVersion);
        assertThat(downgrade(DowngradeAction.CANCEL, "")).isEqualTo("etcdserver: no inflight downgrade job");
    }

    private boolean needsSweep() {
        return methods.consensus.applied().state().v3().keyspace().needsSweep();
    }

    private StatusResponse status() {
        return methods.response(SERVICE + "Status", StatusRequest.getDefaultInstance(), StatusResponse.class);
    }

    private AlarmResponse alarm(AlarmAction action) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(action)
                .setMemberID(self)
                .setAlarm(AlarmType.NOSPACE)
                .build();
        return methods.response(SERVICE + "Alarm", request, AlarmResponse.class);
    }

    private CompactionResponse compact(CompactionRequest.Builder request) {
        return methods.response("/etcdserverpb.KV/Compact", request.build(), CompactionResponse.class);
    }

    private HashKVResponse hash(long revision) {
        return methods.response(SERVICE + "HashKV", hashRequest(revision), HashKVResponse.class);
    }

    private static HashKVRequest hashRequest(long revision) {
        return HashKVRequest.newBuilder().setRevision(revision).build();
    }

    private String moveLeaderError(long target) {
        MoveLeaderRequest request =
                MoveLeaderRequest.newBuilder().setTargetID(target).build();
        return methods.rejection(SERVICE + "MoveLeader", request).message();
    }

    private String downgrade(DowngradeAction action, String version) {
        DowngradeRequest request = DowngradeRequest.newBuilder()
                .setAction(action)
                .setVersion(version)
                .build();
        return methods.rejection(SERVICE + "Downgrade", request).message();
    }

    private void put(int times) {
        for (int i = 0; i < times; i++) {
            methods.response(PUT, PAIR, PutResponse.class);
        }
    }
}
