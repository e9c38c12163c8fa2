package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.SnapshotRequest;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.WatchRequest;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.api.http.rpc.ResponseStream.Next;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.lease.Lessor;
import io.e3fx.node.machine.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LearnerRestrictionTest {
    private static final MemberId LEARNER = new MemberId(7);
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
    private static final RangeRequest RANGE =
            RangeRequest.newBuilder().setKey(KEY).build();

    private final ServedMethods voter = new ServedMethods();
    private List<Rpc<?, ?>> methods;

    @BeforeEach
    void addLearner() {
        var _ = voter.consensus.propose(
                new Command.AddLearner(LEARNER, List.of(new MemberUrl("http://h:1")), Instant.EPOCH));
        ServedMember learner = new ServedMember(
                new ServedMember.Self(LEARNER, "two", Instant.EPOCH, List.of()),
                voter.consensus,
                voter.administration,
                voter.member.stats(),
                voter.member.readiness(),
                voter.member.clock(),
                Bcrypt.THREADS);
        methods = V3Api.rpcs(
                learner,
                change -> voter.consensus.propose(change).thenApply(committed -> committed.outcome()),
                voter.feed,
                new Lessor(voter.consensus, learner.clock(), System::nanoTime),
                new V3Limits(128, 1000, 2, 1),
                new WatchSettings(Duration.ofMinutes(10), Duration.ofSeconds(3)),
                AuthSettings.DEFAULT);
    }

    @Test
    void learnerServesSerializableRangesStatusAndSnapshots() {
        assertThat(first("KV/Range", RANGE.toBuilder().setSerializable(true).build()))
                .isInstanceOf(Next.Response.class);
        assertThat(first("Maintenance/Snapshot", SnapshotRequest.getDefaultInstance()))
                .isInstanceOf(Next.Response.class);
        assertThat(status().getIsLearner()).isTrue();
    }

    @Test
    void learnerRejectsRestrictedCallsUntilPromoted() {
        Next<?> rejected =
                new Next.End<>(new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: rpc not supported for learner"));
        assertThat(List.of(
                        first("KV/Range", RANGE),
                        first("KV/RangeStream", RANGE),
                        first("KV/Put", PUT),
                        first("Cluster/MemberList", MemberListRequest.getDefaultInstance()),
                        first("Watch/Watch", WatchRequest.getDefaultInstance())))
                .allMatch(rejected::equals);

        var _ = voter.consensus.propose(new Command.PromoteMember(LEARNER, Instant.EPOCH));
        assertThat(first("KV/Put", PUT)).isInstanceOf(Next.Response.class);
        assertThat(status().getIsLearner()).isFalse();
    }

    @Test
    void rejectsLeadershipTransferToLearner() {
        MoveLeaderRequest request =
                MoveLeaderRequest.newBuilder().setTargetID(LEARNER.value()).build();
        assertThat(voter.rejection("/etcdserverpb.Maintenance/MoveLeader", request)
                        .message())
                .isEqualTo("etcdserver: bad leader transferee");
    }

    private StatusResponse status() {
        return (StatusResponse)
                ((Next.Response<?>) first("Maintenance/Status", StatusRequest.getDefaultInstance())).message();
    }

    private Next<?> first(String name, Message request) {
        return ServedMethods.first(method(methods, name), request, Optional.empty());
    }

    private static Rpc<?, ?> method(List<Rpc<?, ?>> methods, String name) {
        return methods.stream()
                .filter(method -> method.path().equals("/etcdserverpb." + name))
                .findAny()
                .orElseThrow();
    }
}
