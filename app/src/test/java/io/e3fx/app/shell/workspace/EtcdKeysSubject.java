package io.e3fx.app.shell.workspace;

import static io.e3fx.app.V3Curl.base64;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.Etcdctl;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Credentials;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A member of real etcd, behind a link with a round trip of 60 ms. Other clients use its HTTP APIs directly. Each instance
 * starts by deleting all keys.
 */
final class EtcdKeysSubject implements KeysSubject {
    private static final String ALL_KEYS = "\"key\":\"AA==\",\"range_end\":\"AA==\"";
    private static final Credentials READER = new Credentials("reader", "password");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
    private final ExecutorService executor = Scheduler.SYSTEM.executor("tab");
    private final Background background = new Background(executor, new FxMailbox(Scheduler.SYSTEM, loop::add));
    private final String url;
    private final CuttableProxy link;
    private final ConnectionSettings access;
    private Optional<String> token = Optional.empty();
    private long lease;

    /** The member must advertise the link's address. */
    EtcdKeysSubject(KeysSetup setup, String url, CuttableProxy link) {
        this.url = url;
        this.link = link;
        link.setRoundTrip(Duration.ofMillis(60));
        boolean hasAuth = !setup.readablePrefixes().isEmpty();
        if (hasAuth) {
            token = Optional.of(call("auth/authenticate", "\"name\":\"root\",\"password\":\"password\"")
                    .text("token"));
        }
        access =
                setup.access(Endpoint.parseList(link.url()), Optional.of(READER).filter(_ -> hasAuth));
        call("kv/deleterange", ALL_KEYS);
        if (setup.isV2()) {
            Stream.of("a", "b", "a-").forEach(name -> http("DELETE", "/v2/keys/" + name + "?recursive=true", ""));
        }
    }

    /** Creates the user who may read only these prefixes. */
    static void enableAuth(String url, List<String> prefixes) throws IOException, InterruptedException {
        List<String> commands = new ArrayList<>(List.of(
                "user add root:password",
                "user grant-role root root",
                "user add reader:password",
                "role add reader",
                "user grant-role reader reader"));
        prefixes.forEach(prefix -> commands.add("role grant-permission reader --prefix read " + prefix));
        commands.add("auth enable");
        for (String command : commands) {
            Etcdctl.run(List.of(("--endpoints " + url + " " + command).split(" ")));
        }
    }

    @Override
    public ConnectionSettings access() {
        return access;
    }

    @Override
    public Background background() {
        return background;
    }

    @Override
    public void pass(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        try {
            for (Runnable pulse = next(endNanos); pulse != null; pulse = next(endNanos)) {
                pulse.run();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private Runnable next(long endNanos) throws InterruptedException {
        return loop.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void commit(Map<String, String> puts, boolean isLeased, List<String> deletes) {
        if (isLeased && lease == 0) {
            lease = call("lease/grant", "\"TTL\":3600").number("ID");
        }
        List<String> ops = new ArrayList<>();
        puts.forEach((key, value) -> ops.add("{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\",\"lease\":\"%s\"}}"
                .formatted(base64(key), base64(value), isLeased ? lease : 0)));
        deletes.forEach(key -> ops.add("{\"request_delete_range\":{\"key\":\"" + base64(key) + "\"}}"));
        call("kv/txn", "\"success\":" + ops);
    }

    @Override
    public void deleteRange(String first, String end) {
        call("kv/deleterange", "\"key\":\"%s\",\"range_end\":\"%s\"".formatted(base64(first), base64(end)));
    }

    @Override
    public void expireLease() {
        if (lease != 0) {
            call("lease/revoke", "\"ID\":\"" + lease + "\"");
            lease = 0;
        }
    }

    @Override
    public SortedMap<String, StoredKeys.Version> keys() {
        SortedMap<String, StoredKeys.Version> keys = new TreeMap<>();
        for (JsonObject pair : call("kv/range", ALL_KEYS).objects("kvs")) {
            keys.put(
                    new String(pair.bytes("key"), StandardCharsets.UTF_8),
                    new StoredKeys.Version(
                            new String(pair.bytes("value"), StandardCharsets.UTF_8),
                            pair.number("mod_revision"),
                            pair.fields().containsKey("lease")));
        }
        return keys;
    }

    @Override
    public long revision() {
        return call("kv/range", "\"key\":\"AA==\"").object("header").number("revision");
    }

    @Override
    public void compact() {
        call("kv/compaction", "\"revision\":" + revision());
    }

    private JsonObject call(String method, String fields) {
        try {
            JsonObject response = JsonObject.parse(http("POST", "/v3/" + method, "{" + fields + "}"));
            assertThat(response.fields()).as(method).containsKey("header");
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String http(String method, String target, String form) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + target))
                .method(method, HttpRequest.BodyPublishers.ofString(form))
                .header("Content-Type", "application/x-www-form-urlencoded");
        token.ifPresent(root -> request.header("Authorization", root));
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void putHiddenV2Key() {
        http("PUT", "/v2/keys/_padding", "value=");
    }

    @Override
    public void holdResponse(int number) {
        link.holdResponses(true);
    }

    @Override
    public void holdReads() {
        link.holdResponses(true);
    }

    @Override
    public void holdWrite() {
        link.holdResponses(true);
    }

    @Override
    public void loseWrite(boolean isApplied) {
        // The link cannot tell a write from a read. A dropped watch breaks the writes in flight too.
    }

    @Override
    public void readFromLaggingMember() {
        // There is no other member.
    }

    @Override
    public void release() {
        link.holdResponses(false);
    }

    @Override
    public void dropConnections() {
        link.cut();
        link.restore();
    }

    @Override
    public void disturbMember(int number) {
        // The only member is the quorum.
    }

    @Override
    public void heal() {
        // No member was disturbed.
    }

    @Override
    public void close() {
        release();
        executor.shutdownNow();
        http.close();
    }
}
