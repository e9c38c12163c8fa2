package io.e3fx.node;

import static io.e3fx.node.StartedNode.freeUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.node.api.http.grpc.GrpcClient;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests requests larger than 12 MiB. Every member supports log entries up to that size; larger ones require a raised
 * {@code --max-request-bytes}.
 */
@Timeout(180)
@Tag("extended")
class LargeRequestsTest {
    private static final String RAISED = "--max-request-bytes=" + (16 << 20);
    private static final String DEFAULT = "--max-request-bytes=" + (3 << 19);
    private static final ByteString VALUE = randomBytes(15 << 20);

    private final List<String> peerUrls = List.of(freeUrl(), freeUrl());

    @TempDir
    private Path folder;

    @Test
    void largeValuesReplicateAndStayReadableAfterRequestLimitIsLowered() throws Exception {
        try (StartedNode one = start(0, RAISED);
                StartedNode two = start(1, RAISED)) {
            put(one.awaitReady(), "a", VALUE);
            String json =
                    "{\"key\":\"Yg==\",\"value\":\"" + Base64.getEncoder().encodeToString(VALUE.toByteArray()) + "\"}";
            assertThat(two.awaitReady().post("/v3/kv/put", json).body()).contains("\"header\"");
            assertThatThrownBy(() -> put(one, "c", randomBytes(16 << 20))).hasMessageContaining("request is too large");
        }

        try (StartedNode one = start(0, DEFAULT);
                StartedNode two = start(1, DEFAULT)) {
            assertThat(get(one.awaitReady(), "b").equals(VALUE)).isTrue();
            assertThat(get(two.awaitReady(), "a").equals(VALUE)).isTrue();
        }
    }

    @Test
    void rejectsLargeRequestsButNoV2FormWhilePeerHasLowerLimit() throws Exception {
        try (StartedNode one = start(0, RAISED);
                StartedNode two = start(1, DEFAULT)) {
            one.awaitReady();
            two.awaitReady();

            assertThatThrownBy(() -> put(one, "a", VALUE)).hasMessageContaining("raise its --max-request-bytes");

            put(one, "a", VALUE.substring(0, 2 << 20));
            assertThat(get(two, "a").size()).isEqualTo(2 << 20);

            for (int keyLength : new int[] {16, 4000}) {
                assertThat(postForm(one, keyLength, (10 << 20) - 1)).isEqualTo(201);
                assertThat(postForm(two, keyLength, 10 << 20)).isEqualTo(201);
                assertThat(postForm(two, keyLength, (10 << 20) + 1)).isEqualTo(400);
            }
        }
    }

    private StartedNode start(int member, String limit) throws Exception {
        return StartedNode.member(folder, peerUrls, member, limit);
    }

    private static void put(StartedNode node, String key, ByteString value) {
        try (GrpcClient client = new GrpcClient(node.port())) {
            PutRequest request = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(value)
                    .build();
            client.unary("etcdserverpb.KV/Put", request, PutResponse.getDefaultInstance());
        }
    }

    private static int postForm(StartedNode node, int keyLength, int formBytes) throws Exception {
        String target = "/v2/keys/" + "k".repeat(keyLength) + "?noValueOnSuccess=true";
        String form = "value=" + "x".repeat(formBytes - "value=".length());
        return node.post(target, form, "Content-Type", "application/x-www-form-urlencoded")
                .statusCode();
    }

    private static ByteString get(StartedNode node, String key) {
        try (GrpcClient client = new GrpcClient(node.port())) {
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .build();
            return client.unary("etcdserverpb.KV/Range", request, RangeResponse.getDefaultInstance())
                    .getKvs(0)
                    .getValue();
        }
    }

    private static ByteString randomBytes(int count) {
        byte[] bytes = new byte[count];
        new Random(1).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
