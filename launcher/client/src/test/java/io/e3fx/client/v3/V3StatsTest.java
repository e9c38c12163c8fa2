package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Reply;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.testkit.Untimed;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class V3StatsTest {

    private static final long MEMBER = 0x2e1259d415f2a040L;

    @Test
    void readsStatsFromResponseHeaderIfStatusRequiresRoot() throws Exception {
        try (FakeEtcd member = new FakeEtcd(new RootOnlyMaintenance(), new Members(true));
                V3Client client = client(member)) {
            Reply<MemberStats> reported = client.stats();
            assertThat(reported.value().id()).isEqualTo("2e1259d415f2a040");
            assertThat(reported.value().role()).isEqualTo(MemberStats.Role.UNKNOWN);
            assertThat(reported.raftTerm()).hasValue(2);
        }
    }

    @Test
    void memberWithoutQuorumIsReportedAsLeaderless() throws Exception {
        try (FakeEtcd member = new FakeEtcd(new RootOnlyMaintenance(), new Members(false));
                V3Client client = client(member)) {
            MemberStats stats = client.stats().value();
            assertThat(stats.role()).isEqualTo(MemberStats.Role.CANDIDATE);
            assertThat(stats.leaderId()).isEmpty();
        }
    }

    @Test
    void learnerStatsHaveUnknownRoleIfStatusRequiresRoot() throws Exception {
        ClusterGrpc.ClusterImplBase learner = new ClusterGrpc.ClusterImplBase() {
            @Override
            public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> response) {
                response.onError(Status.UNAVAILABLE
                        .withDescription("etcdserver: rpc not supported for learner")
                        .asRuntimeException());
            }
        };
        try (FakeEtcd member = new FakeEtcd(new RootOnlyMaintenance(), learner);
                V3Client client = client(member)) {
            assertThat(client.stats().value().role()).isEqualTo(MemberStats.Role.UNKNOWN);
        }
    }

    @ParameterizedTest
    @CsvSource({"40, 40", "0, 100"})
    void reportsAppliedIndexUnlessServerOmitsIt(long applied, long expected) throws Exception {
        MaintenanceGrpc.MaintenanceImplBase maintenance = new MaintenanceGrpc.MaintenanceImplBase() {
            @Override
            public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
                response.onNext(StatusResponse.newBuilder()
                        .setRaftIndex(100)
                        .setRaftAppliedIndex(applied)
                        .build());
                response.onCompleted();
            }
        };
        try (FakeEtcd member = new FakeEtcd(maintenance, new Members(true));
                V3Client client = client(member)) {
            assertThat(client.stats().raftIndex()).hasValue(expected);
        }
    }

    private static V3Client client(FakeEtcd member) {
        return new V3Client(List.of(member.endpoint()), Untimed.options());
    }

    /** Simulates the responses of etcd 3.5.30 to a user without the root role. */
    private static final class RootOnlyMaintenance extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
            response.onError(Status.PERMISSION_DENIED
                    .withDescription("etcdserver: permission denied")
                    .asRuntimeException());
        }
    }

    /** A fake Cluster service. If it has no quorum, it serves only serializable requests. */
    private static final class Members extends ClusterGrpc.ClusterImplBase {

        /**
         * The field number of {@code linearizable}, which etcd 3.5 added. The message classes of this fake server lack
         * that field.
         */
        private static final int LINEARIZABLE = 1;

        private final boolean hasQuorum;

        Members(boolean hasQuorum) {
            this.hasQuorum = hasQuorum;
        }

        @Override
        public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> response) {
            if (!hasQuorum && request.getUnknownFields().hasField(LINEARIZABLE)) {
                response.onError(Status.UNAVAILABLE
                        .withDescription("etcdserver: request timed out")
                        .asRuntimeException());
                return;
            }
            response.onNext(MemberListResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setMemberId(MEMBER).setRaftTerm(2))
                    .build());
            response.onCompleted();
        }
    }
}
