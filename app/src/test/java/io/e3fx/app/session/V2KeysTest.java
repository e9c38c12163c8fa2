package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.Untimed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class V2KeysTest {

    @Test
    void doesNotReportNonUtf8KeyAsMissing() throws Exception {
        assertThat(read("/a", "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/a\"}")
                        .node())
                .isEmpty();
        assertThat(message(() ->
                        read("/a\uFFFD", "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/a\uFFFD\"}")))
                .startsWith("Cannot access /a\uFFFD");
    }

    @Test
    void permissionErrorDoesNotAskForPassword() throws Exception {
        String rejection =
                "{\"errorCode\":110,\"message\":\"The request requires user authentication\",\"cause\":\"Insufficient credentials\"}";
        assertThat(message(() -> read("/a", rejection)))
                .startsWith("Permission denied")
                .doesNotContain("password");
    }

    @Test
    void doesNotSendBinaryDataToV2() throws Exception {
        Bytes bytes = Bytes.of(new byte[] {(byte) 0xff});
        for (Write write : List.of(
                Write.put(Key.of("/a"), bytes, Ttl.NONE),
                new DirectoryWrite.Create(TreePath.of(bytes, TreePath.SLASH).key(), Ttl.NONE))) {
            WriteOutcome result = callWithResponse("{}", keys -> keys.write(write));
            assertThat(result)
                    .isInstanceOfSatisfying(
                            WriteOutcome.Rejected.class,
                            rejected -> assertThat(rejected.failure().details()).contains("binary keys or values"));
        }
    }

    @Test
    void determinesOutcomeOfStalledWriteWhileOtherWritesContinue() {
        try (TestKit kit = new TestKit()) {
            KitKeys keys = new KitKeys(kit, ApiVersion.V2);
            Mutation mutation = new Mutation(IntStream.range(0, 1_100)
                    .mapToObj(i -> Mutation.Group.of(Write.create(Key.of("/k" + i), Bytes.of("v"), Ttl.NONE)))
                    .toList());
            Queue<Mutation.Step> results = new ConcurrentLinkedQueue<>();
            var _ = keys.traffic().holdNextResponse(SentRequest::isWrite);

            var _ = kit.clock().call(() -> {
                keys.apply(mutation, 4, () -> false, results::addAll);
                return results;
            });

            assertThat(results)
                    .hasSize(1_100)
                    .filteredOn(write -> !(write.outcome() instanceof WriteOutcome.Applied))
                    .isEmpty();
        }
    }

    private static String message(ThrowingCallable read) {
        return new FailureMessages(Texts.load()).apply(catchThrowableOfType(EtcdException.class, read));
    }

    /** Reads a key from a server that sends the given response. */
    private static KeyAccess.Lookup read(String key, String response) throws Exception {
        return callWithResponse(response, keys -> keys.list(TreePath.of(key), Listing.NONE));
    }

    private interface Call<T> {
        T apply(KeyAccess keys) throws Exception;
    }

    private static <T> T callWithResponse(String response, Call<T> call) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = response.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(response.contains("110") ? 401 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        Endpoint endpoint =
                Endpoint.parse("http://127.0.0.1:" + server.getAddress().getPort());
        try (V2Client client = new V2Client(List.of(endpoint), Untimed.options())) {
            return call.apply(client.keys());
        } finally {
            server.stop(0);
        }
    }
}
