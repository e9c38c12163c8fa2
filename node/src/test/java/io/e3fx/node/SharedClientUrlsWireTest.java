package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.node.api.http.grpc.GrpcClient;
import io.e3fx.node.cluster.MemberUrl;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class SharedClientUrlsWireTest {
    @ParameterizedTest
    @CsvSource({
        "true, http://127.0.0.1:2379, 192.0.2.7:12379, http://192.0.2.7:2379",
        "true, http://127.0.0.1:2379, host.docker.internal:2379, http://host.docker.internal:2379",
        "true, http://127.0.0.1:2379, [2001:db8::7]:2379, http://[2001:db8::7]:2379",
        "true, http://127.0.0.1:2379, etcd, http://127.0.0.1:2379",
        "true, http://172.17.0.1:2379, 192.0.2.7:2379, http://172.17.0.1:2379",
        "false, http://127.0.0.1:2379, 192.0.2.7:2379, http://127.0.0.1:2379"
    })
    void onlySharedMemberListsTheRequestsHost(boolean isShared, String advertised, String authority, String listed)
            throws IOException {
        try (InMemoryNode node = InMemoryNode.startAdvertising(advertised, isShared);
                RawClient client = new RawClient(node.port())) {
            for (String request : List.of(
                    "GET /v2/members", "GET /v2/members/leader", "GET /v2/machines", "POST /v3/cluster/member/list")) {
                client.sendRaw(request + " HTTP/1.1\r\nHost: " + authority + "\r\nContent-Length: 0\r\n\r\n");
                assertThat(client.response().body()).as(request).contains(listed);
            }
            assertThat(listOverGrpc(node, authority).getMembers(0).getClientURLsList())
                    .containsExactly(listed);
            assertThat(node.consensus()
                            .applied()
                            .state()
                            .membership()
                            .members()
                            .getFirst()
                            .clientUrls())
                    .containsExactly(new MemberUrl(advertised));
        }
    }

    private static MemberListResponse listOverGrpc(InMemoryNode node, String authority) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", node.port())
                .usePlaintext()
                .overrideAuthority(authority)
                .build();
        try {
            var method = GrpcClient.method(
                    "etcdserverpb.Cluster/MemberList",
                    MethodDescriptor.MethodType.UNARY,
                    MemberListRequest.getDefaultInstance(),
                    MemberListResponse.getDefaultInstance());
            return ClientCalls.blockingUnaryCall(
                    channel, method, CallOptions.DEFAULT, MemberListRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }
}
