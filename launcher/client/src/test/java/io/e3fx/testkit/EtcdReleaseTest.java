package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.messages.MessageJson;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.V3Request;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the test kit's simulation of etcd 3.7 with responses recorded from etcd 3.7.1. */
class EtcdReleaseTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(1, MemberFlags.ETCD_3_7);

    @ParameterizedTest
    @ValueSource(strings = {"", ",\"sort_target\":\"VALUE\""})
    void omitsLeasesFromKeysOnlyRangesUnlessSortedByValue(String sort) throws Exception {
        IntStream.range(0, 6).forEach(_ -> cluster.put("earlier", ""));
        cluster.put("/svc/a", "10.0.0.1", cluster.grantLease(Duration.ofHours(1)));
        String request = "{\"key\":\"L3N2Yy9h\",\"keys_only\":true" + sort + "}";
        String recorded = recorded("voter POST /v3/kv/range " + request);

        assertThat(overGrpc("/v3/kv/range", request)).contains(recorded.substring(recorded.indexOf("\"kvs\"")));
    }

    @Test
    void reportsVersionQuotaAndAlarmsInTheStatus() throws Exception {
        cluster.commit(new V3Request.Arm(new Alarm(1, Alarm.Kind.NOSPACE)));
        String recorded = recorded("voter POST /v3/maintenance/alarm (activate NOSPACE for member 1), then status");
        List<String> fields = Stream.of(recorded.split(",", -1))
                .filter(field -> field.matches("\"(version|storageVersion|dbSizeQuota|errors)\".*"))
                .toList();

        assertThat(fields).hasSize(4);
        assertThat(overGrpc("/v3/maintenance/status", "{}")).contains(fields);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Maintenance/Defragment", "Cluster/MemberList", "Auth/Authenticate"})
    void learnerRejectsWithFailedPrecondition(String method) throws Exception {
        Duration timeout = Duration.ofSeconds(1);
        var start = new GrpcChannel.Start(
                cluster.addLearner().endpoint(),
                "/etcdserverpb." + method,
                Map.of(),
                List.of(ByteBuffer.allocate(5)),
                timeout);

        GrpcChannel.Status status =
                new KitChannel(kit, false).open(start, timeout).status().orElseThrow();

        assertThat("grpc-status: " + status.code() + " grpc-message: " + status.message())
                .isEqualTo(recorded("learner gRPC " + method));
    }

    private String overGrpc(String path, String json) throws Exception {
        try (V3Client client = new V3Client(cluster.endpoints(), kit.options())) {
            GatewayCall call = GatewayCall.route(Request.of(Method.POST, path).segments())
                    .flatMap(route -> route.withJson(json))
                    .orElseThrow();
            return MessageJson.text(
                    client.calls().call(call.method(), call.message()).value());
        }
    }

    private static String recorded(String request) throws IOException {
        try (InputStream in = EtcdReleaseTest.class.getResourceAsStream("etcd-3.7.1.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .dropWhile(line -> !line.equals("> " + request))
                    .skip(1)
                    .findFirst()
                    .orElseThrow()
                    .strip();
        }
    }
}
