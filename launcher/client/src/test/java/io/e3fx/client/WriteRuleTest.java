package io.e3fx.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.Untimed;
import io.e3fx.testkit.Writes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteRuleTest {

    private static final ClientOptions READ_ONLY = Untimed.options().withWriteRule(() -> false);

    private final Queue<String> received = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private List<Endpoint> endpoints = List.of();

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            received.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        endpoints = Endpoint.parseList("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void readOnlyConnectionBlocksV2AndV3Writes() {
        Write write = Write.put(Key.of("/a"), Bytes.of("1"), Ttl.NONE);
        try (ClusterClient v2 = new V2Client(endpoints, READ_ONLY);
                V3Client v3 = new V3Client(endpoints, READ_ONLY)) {
            List<ThrowingCallable> writes = List.of(
                    () -> Writes.applied(v2, write),
                    () -> Writes.applied(v2.via(endpoints.getFirst()), write),
                    () -> v3.calls().call(V3Method.TXN, TxnRequest.getDefaultInstance()));
            for (ThrowingCallable call : writes) {
                assertThatThrownBy(call)
                        .isInstanceOfSatisfying(
                                RejectedException.class,
                                e -> assertThat(e.is(Reason.READ_ONLY)).isTrue());
            }
        }
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "PUT, /v2/keys/a, false",
        "DELETE, /v2/members/1, false",
        "POST, /v3/kv/put, false",
        "POST, /v3/kv/txn, false",
        "POST, /v3beta/kv/range, false",
        "POST, /v3/kv/range, true",
        "HEAD, /v2/keys, true",
        "GET, /version, true"
    })
    void readOnlyConnectionSendsRawRequestOnlyIfItIsARead(String method, String target, boolean isRead)
            throws Exception {
        Request request = Request.parse(method, target, method.equals("POST") ? Optional.of("{}") : Optional.empty());
        try (V2Client client = new V2Client(endpoints, READ_ONLY)) {
            if (isRead) {
                assertThat(client.send(request).status()).isEqualTo(200);
                assertThat(received).containsExactly(method + " " + target);
            } else {
                assertThatThrownBy(() -> client.send(request)).isInstanceOf(RejectedException.class);
                assertThat(received).isEmpty();
            }
        }
    }
}
