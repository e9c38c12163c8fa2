package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.config.Invocation;
import io.e3fx.node.raft.settings.TerminationListener;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class MetricsListenerTest {
    @Test
    void servesOnlyMetricsAndHealthChecks(@TempDir Path folder) throws Exception {
        String clients = freeUrl();
        String metrics = freeUrl();
        List<String> flags = List.of(
                "--data-dir=" + folder.resolve("data"),
                "--listen-peer-urls=" + freeUrl(),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-metrics-urls=" + metrics);
        var run = (Invocation.Run) Invocation.of(flags, Map.of());
        CompletableFuture<Void> ready = new CompletableFuture<>();

        try (Node _ = Node.start(run.config(), flags, new Failing(ready), () -> ready.complete(null));
                HttpClient client = HttpClient.newHttpClient()) {
            ready.get();

            for (String path :
                    List.of("/metrics", "/health?serializable=true", "/livez", "/readyz?exclude=linearizable_read")) {
                assertThat(status(client, metrics + path)).as(path).isEqualTo(200);
            }
            for (String path : List.of("/debug/vars", "/v2/keys", "/v3/kv/range")) {
                assertThat(status(client, metrics + path)).as(path).isEqualTo(404);
            }
        }
    }

    private static String freeUrl() {
        return "http://127.0.0.1:" + FreePorts.next();
    }

    private static int status(HttpClient client, String url) throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private record Failing(CompletableFuture<Void> ready) implements TerminationListener {
        @Override
        public void failed(String what, Throwable cause) {
            ready.completeExceptionally(cause);
        }

        @Override
        public void removed() {
            ready.completeExceptionally(new RemovedException());
        }
    }
}
