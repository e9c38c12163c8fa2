package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.e3fx.app.fx.Texts;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.v2.V2Client;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EtcdKeysTest {

    @Test
    void aKeyWhoseNameIsNoTextIsNotSaidToBeGone() throws IOException {
        assertThat(read("/a", "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/a\"}"))
                .isInstanceOf(ReadResult.Missing.class);
        assertThat(sentence(
                        read("/a\uFFFD", "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/a\uFFFD\"}")))
                .startsWith("Cannot access /a\uFFFD");
    }

    @Test
    void whoMayNotReadIsNotAskedForAPassword() throws IOException {
        String refusal =
                "{\"errorCode\":110,\"message\":\"The request requires user authentication\",\"cause\":\"Insufficient credentials\"}";
        assertThat(sentence(read("/a", refusal)))
                .startsWith("Permission denied")
                .doesNotContain("password");
    }

    @Test
    void bytesThatTheV2ApiWouldChangeAreNotSent() throws IOException {
        Bytes bytes = Bytes.of(new byte[] {(byte) 0xff});
        for (Write write : List.of(
                new Write.Set(Key.of("/a"), bytes, Ttl.NONE),
                new Write.CreateDirectory(Key.of(bytes, Key.SLASH), Ttl.NONE))) {
            WriteResult result = ask("{}", keys -> keys.write(write));
            assertThat(result)
                    .isInstanceOfSatisfying(
                            WriteResult.NotDone.class,
                            refused -> assertThat(refused.problem().details()).contains("binary keys or values"));
        }
    }

    @Test
    void resolvesAStalledV2WriteWhileTheRestOfTheMutationContinues() {
        try (TestKit kit = new TestKit()) {
            KitKeys keys = new KitKeys(kit, ApiVersion.V2);
            Mutation mutation = new Mutation(IntStream.range(0, 1_100)
                    .mapToObj(i -> Mutation.Group.of(new Write.Create(Key.of("/k" + i), Bytes.of("v"), Ttl.NONE)))
                    .toList());
            Queue<GroupWrite> results = new ConcurrentLinkedQueue<>();
            var _ = keys.traffic().holdNextResponse(SentRequest::isWrite);

            var _ = kit.clock().call(() -> {
                keys.apply(mutation, 4, () -> false, results::addAll);
                return results;
            });

            assertThat(results)
                    .hasSize(1_100)
                    .filteredOn(write -> !(write.result() instanceof WriteResult.Done))
                    .isEmpty();
        }
    }

    private static String sentence(ReadResult result) {
        assertThat(result).isInstanceOf(ReadResult.Failed.class);
        return new ProblemTexts(Texts.load()::get).apply(((ReadResult.Failed) result).problem());
    }

    /** Reads a key from a server that sends the given response. */
    private static ReadResult read(String key, String answer) throws IOException {
        return ask(answer, keys -> keys.list(Key.of(key), KeyAccess.NOTHING));
    }

    private static <T> T ask(String answer, Function<EtcdKeys, T> question) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.contains("110") ? 401 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        Endpoint endpoint =
                Endpoint.parse("http://127.0.0.1:" + server.getAddress().getPort());
        try (V2Client client = new V2Client(List.of(endpoint))) {
            return question.apply(new EtcdKeys(
                    client, ClusterAccess.of(List.of(endpoint)), new ClusterIdentity("/", Scheduler.SYSTEM), () -> {}));
        } finally {
            server.stop(0);
        }
    }
}
