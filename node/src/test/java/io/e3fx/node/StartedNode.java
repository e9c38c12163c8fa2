package io.e3fx.node;

import io.e3fx.node.config.Invocation;
import io.e3fx.node.raft.settings.TerminationListener;
import io.e3fx.node.tls.TestTls;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A complete member that runs in the test's JVM. It is configured by flags and environment variables, as in
 * {@link Main}.
 */
final class StartedNode implements AutoCloseable, TerminationListener {
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(TestTls.client("client"))
            .build();
    private final Invocation.Run run;
    private final Node node;

    /** Starts a member. Returns before it is ready, so that the test can start the other members. */
    StartedNode(List<String> flags, Map<String, String> variables) throws Exception {
        run = (Invocation.Run) Invocation.of(flags, variables);
        node = Node.start(run.config(), flags, this, () -> ready.complete(null));
    }

    /**
     * Starts a single-member cluster on free ports and waits until it is ready. {@code flags} override the defaults.
     */
    static StartedNode alone(Path folder, String... flags) throws Exception {
        String clients = freeUrl();
        List<String> all = new ArrayList<>(List.of(
                "--data-dir=" + folder.resolve("data"),
                "--listen-peer-urls=" + freeUrl(),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients));
        all.addAll(List.of(flags));
        return new StartedNode(all, Map.of()).awaitReady();
    }

    /** Starts one member of a two-member cluster. */
    static StartedNode member(Path folder, List<String> peerUrls, int index, String... flags) throws Exception {
        String clients = freeUrl();
        List<String> all = new ArrayList<>(List.of(
                "--name=m" + index,
                "--data-dir=" + folder.resolve("m" + index),
                "--initial-cluster=m0=" + peerUrls.get(0) + ",m1=" + peerUrls.get(1),
                "--initial-advertise-peer-urls=" + peerUrls.get(index),
                "--listen-peer-urls=" + peerUrls.get(index),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients));
        all.addAll(List.of(flags));
        return new StartedNode(all, Map.of());
    }

    static String freeUrl() {
        return "http://127.0.0.1:" + FreePorts.next();
    }

    StartedNode awaitReady() throws Exception {
        ready.get();
        return this;
    }

    /** Waits until the member reports that it cannot continue, and returns the reason. */
    String awaitFailure() throws Exception {
        return failure.get();
    }

    /** The port of the first client URL. */
    int port() {
        return run.config().urls().listenClient().getFirst().port();
    }

    /**
     * Sends a GET to a full URL, or to a path relative to the first client URL. Presents the test client certificate
     * over https.
     */
    HttpResponse<String> get(String target) throws IOException, InterruptedException {
        return client.send(request(target).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Like {@link #get}, but sends a POST. {@code headers} alternates between names and values. */
    HttpResponse<String> post(String target, String body, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = request(target).POST(HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(
                URI.create(target.startsWith("/") ? "http://127.0.0.1:" + port() + target : target));
    }

    @Override
    public void failed(String what, Throwable cause) {
        failure.complete(what);
        ready.completeExceptionally(cause);
    }

    @Override
    public void removed() {
        ready.completeExceptionally(new RemovedException());
    }

    @Override
    public void close() {
        client.shutdownNow();
        node.close();
    }
}
