package io.e3fx.keyspace.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/**
 * The second client in {@code MutationModelIT}. It uses the JSON gateway, so that the test's checks share no code with
 * the app's writes.
 */
final class ModelCluster implements AutoCloseable {

    /** The value and lease of a key. */
    record Entry(String value, long lease) {}

    /**
     * The keys of a directory at a revision.
     *
     * @param written the keys that this revision put, even if their value is unchanged
     */
    record Snapshot(Map<String, Entry> keys, Set<String> written) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private String token = "";

    ModelCluster(String url) {
        this.url = url;
    }

    /** Enables auth, and continues as root. Each user's password is their name. */
    void enableAuth() {
        addUser("root");
        call("auth/enable", "{}");
        token = (String) call("auth/authenticate", "{\"name\":\"root\",\"password\":\"root\"}")
                .fields()
                .get("token");
    }

    /** Adds a user with a role of the same name. */
    void addUser(String name) {
        call("auth/user/add", "{\"name\":\"%s\",\"password\":\"%1$s\"}".formatted(name));
        call("auth/role/add", "{\"name\":\"%s\"}".formatted(name));
        call("auth/user/grant", "{\"user\":\"%s\",\"role\":\"%1$s\"}".formatted(name));
    }

    void permit(String role, String from, String end) {
        call(
                "auth/role/grant",
                "{\"name\":\"%s\",\"perm\":{\"permType\":\"READWRITE\",\"key\":\"%s\",\"range_end\":\"%s\"}}"
                        .formatted(role, encode(from), encode(end)));
    }

    /** Writes the file that {@code etcdctl snapshot save} would. */
    void saveBackup(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            for (String line : send("maintenance/snapshot", "{}").lines().toList()) {
                JsonObject chunk = (JsonObject) JsonObject.parse(line).fields().get("result");
                out.write(Base64.getDecoder().decode((String) chunk.fields().get("blob")));
            }
        }
    }

    long revision() {
        return revision(call("kv/range", "{\"key\":\"AA==\"}"));
    }

    /** Reads the directory's keys at a revision, or at the current revision if it is 0. */
    Snapshot snapshot(String directory, long revision) {
        JsonObject response = call(
                "kv/range",
                "{\"key\":\"%s\",\"range_end\":\"%s\",\"revision\":%d}"
                        .formatted(encode(directory + "/"), encode(directory + "0"), revision));
        Map<String, Entry> keys = new TreeMap<>();
        Set<String> written = new HashSet<>();
        if (response.fields().get("kvs") instanceof List<?> pairs) {
            for (Object each : pairs) {
                JsonObject pair = (JsonObject) each;
                keys.put(decode(pair, "key"), new Entry(decode(pair, "value"), number(pair, "lease")));
                if (number(pair, "mod_revision") == revision) {
                    written.add(decode(pair, "key"));
                }
            }
        }
        return new Snapshot(keys, written);
    }

    /** Puts the key and returns the new revision. */
    long put(String key, String value, long lease) {
        return revision(call(
                "kv/put",
                "{\"key\":\"%s\",\"value\":\"%s\",\"lease\":\"%d\"}".formatted(encode(key), encode(value), lease)));
    }

    void putAll(Map<String, Entry> keys, int keysPerTransaction) {
        keys.entrySet().stream()
                .map(key -> "{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\",\"lease\":\"%d\"}}"
                        .formatted(
                                encode(key.getKey()),
                                encode(key.getValue().value()),
                                key.getValue().lease()))
                .gather(Gatherers.windowFixed(keysPerTransaction))
                .forEach(puts -> call("kv/txn", "{\"success\":[%s]}".formatted(String.join(",", puts))));
    }

    void compact(long revision) {
        call("kv/compaction", "{\"revision\":%d}".formatted(revision));
    }

    /** Deletes the key and returns the new revision, or 0 if the key did not exist. */
    long delete(String key) {
        JsonObject response = call("kv/deleterange", "{\"key\":\"%s\"}".formatted(encode(key)));
        return number(response, "deleted") > 0 ? revision(response) : 0;
    }

    long grant(long ttlSeconds) {
        return number(call("lease/grant", "{\"TTL\":%d}".formatted(ttlSeconds)), "ID");
    }

    void keepAlive(long lease) {
        call("lease/keepalive", "{\"ID\":\"%d\"}".formatted(lease));
    }

    void revoke(long lease) {
        call("lease/revoke", "{\"ID\":\"%d\"}".formatted(lease));
    }

    @Override
    public void close() {
        http.close();
    }

    private JsonObject call(String method, String body) {
        try {
            return JsonObject.parse(send(method, body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String send(String method, String body) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/v3/" + method));
        try {
            HttpResponse<String> response = http.send(
                    (token.isEmpty() ? request : request.header("Authorization", token))
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return response.body().strip();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static long revision(JsonObject response) {
        return number((JsonObject) response.fields().get("header"), "revision");
    }

    private static long number(JsonObject object, String name) {
        return Long.parseLong(object.fields().getOrDefault(name, "0").toString());
    }

    private static String decode(JsonObject object, String name) {
        return new String(
                Base64.getDecoder()
                        .decode(object.fields().getOrDefault(name, "").toString()),
                UTF_8);
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
