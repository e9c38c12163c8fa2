package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * Replays recordings of the v3 JSON gateway against a cluster that has no other writers. Confined to one thread.
 *
 * @see GatewayComparison
 */
final class GatewayPlayer {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final List<URI> members;
    private final Map<URI, String> ids = new HashMap<>();
    private final double slow;
    private final Map<String, String> cluster = new HashMap<>();
    private final Map<String, Stream> streams = new HashMap<>();
    private final Set<String> leases = new LinkedHashSet<>();
    private final ReplayPace pace = new ReplayPace(System::nanoTime);
    private Placeholders names;

    /** A call whose responses are read in the background. */
    private record Stream(String call, URI member, BackgroundRequest background) {}

    /**
     * Creates a player, and reads the members' IDs, names and URLs from the cluster.
     *
     * @param slow the factor by which all timeouts are multiplied
     */
    GatewayPlayer(List<URI> members, double slow) {
        this.members = members;
        this.slow = slow;
        this.names = new Placeholders("", cluster, slow);
        JsonValue header =
                query("kv/range", "{\"key\":\"YQ==\"}").field("header").orElseThrow();
        cluster.put("cid", header.text("cluster_id", ""));
        for (JsonValue member : query("cluster/member/list", "{}").list("members")) {
            String client = ((JsonValue.Text) member.list("clientURLs").getFirst()).value();
            String name = "m" + members.indexOf(URI.create(client));
            ids.put(URI.create(client), member.text("ID", ""));
            cluster.put(name + ".id", member.text("ID", ""));
            cluster.put(name + ".name", member.text("name", ""));
            cluster.put(
                    name + ".peer", ((JsonValue.Text) member.list("peerURLs").getFirst()).value());
            cluster.put(name + ".client", client);
        }
    }

    /** Replays a recording and returns a description of each difference. An empty list means success. */
    List<String> play(JsonValue recording) throws InterruptedException {
        boolean isTimed = recording.list("tags").contains(new JsonValue.Text("slow"))
                || recording.toString().contains("<ttl:");
        return isTimed ? pace.playOnSchedule(() -> playOnce(recording)) : playOnce(recording);
    }

    private List<String> playOnce(JsonValue recording) throws InterruptedException {
        String name = recording.text("name", "");
        names = new Placeholders(recording.text("prefix", name), cluster, slow);
        CRC32 number = new CRC32();
        number.update(name.getBytes(UTF_8));
        for (int lease = 1; lease < 10; lease++) {
            names.save("L" + lease, "" + (number.getValue() * 16 + lease));
        }
        clean();
        for (JsonValue step : recording.list("before")) {
            save(step, send(step));
        }
        rebase();
        List<String> problems = new ArrayList<>();
        List<JsonValue> steps = recording.list("steps");
        for (int i = 0; i < steps.size(); i++) {
            JsonValue step = steps.get(i);
            String what = step.text("call", step.text("path", "await"));
            String where = "step " + (i + 1) + ", " + what + ": ";
            run(step).forEach(problem -> problems.add(where + problem));
        }
        streams.values().forEach(stream -> stream.background().close());
        streams.clear();
        recording.list("finally").forEach(this::send);
        names.forget("root");
        clean();
        return problems;
    }

    private List<String> run(JsonValue step) throws InterruptedException {
        if (step.field("sleep").isPresent()) {
            pace.sleep(seconds(step.text("sleep", "")));
        } else if (step.field("rebase").isPresent()) {
            rebase();
        } else if (step.field("close").isPresent()) {
            streams.remove(step.text("close", "")).background().close();
        } else if (step.field("id").isPresent()) {
            URI member = member(step);
            BackgroundRequest background = new BackgroundRequest(member, call(step), names);
            streams.put(step.text("id", ""), new Stream(step.text("call", ""), member, background));
            background.awaitLine(slower(seconds(step.text("quiet", "3"))));
        } else if (step.field("await").isPresent()) {
            return pace.await(() -> retryUntilMatch(step));
        } else {
            return retryUntilMatch(step);
        }
        return List.of();
    }

    private List<String> retryUntilMatch(JsonValue step) throws InterruptedException {
        long end = System.nanoTime() + slower(seconds(step.text("retry", "0"))).toNanos();
        while (true) {
            Optional<Stream> stream = Optional.ofNullable(streams.get(step.text("await", "")));
            String call = stream.map(Stream::call).orElse(step.text("call", ""));
            URI member = stream.map(Stream::member).orElseGet(() -> member(step));
            names.save("asked.id", ids.get(member));
            ReplayedResponse response =
                    stream.isPresent() ? collect(step, stream.get().background()) : send(member, step);
            save(step, response);
            List<String> problems = step.field("expect").isPresent()
                    ? GatewayComparison.differences(step, call, response, names)
                    : List.of();
            if (problems.isEmpty() || System.nanoTime() >= end) {
                return problems;
            }
            pace.sleep(PAUSE);
        }
    }

    private ReplayedResponse collect(JsonValue step, BackgroundRequest background) throws InterruptedException {
        String count = step.text("count", "");
        Duration timeout = seconds(step.text("timeout", "5"));
        return background.collect(
                count.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(count)),
                count.equals("0") ? timeout : slower(timeout));
    }

    private URI member(JsonValue step) {
        return switch (step.text("node", "0")) {
            case "leader" -> members.stream().filter(this::leads).findFirst().orElseThrow();
            case "follower" ->
                members.stream().filter(member -> !leads(member)).findFirst().orElseThrow();
            case String number -> members.get(Integer.parseInt(number));
        };
    }

    private boolean leads(URI member) {
        return query("maintenance/status", "{}").text("leader", "").equals(ids.get(member));
    }

    private ReplayedResponse send(JsonValue step) {
        return send(member(step), step);
    }

    private ReplayedResponse send(URI member, JsonValue step) {
        try (WireClient client = WireClient.send(member, call(step), names, slower(TIMEOUT))) {
            return new ReplayedResponse.Whole(client.head(), client.body());
        } catch (IOException | RuntimeException e) {
            return new ReplayedResponse.None(String.valueOf(e));
        }
    }

    private Recording.Call call(JsonValue step) {
        String call = step.text("call", "");
        Map<String, String> headers = new LinkedHashMap<>();
        if (!call.isEmpty()) {
            headers.put("Content-Type", "application/json");
        }
        step.field("token").ifPresent(_ -> headers.put("Authorization", step.text("token", "")));
        step.map("headers").forEach((name, value) -> headers.put(name, ((JsonValue.Text) value).value()));
        Optional<String> body = step.field("body")
                .map(recorded -> GatewayBody.encodeRequest(recorded, call, names))
                .or(() -> step.field("text").map(_ -> step.text("text", "")));
        return new Recording.Call(
                "0",
                Optional.empty(),
                step.text("method", "POST"),
                call.isEmpty() ? step.text("path", "") : "/v3/" + call,
                body,
                headers);
    }

    private void save(JsonValue step, ReplayedResponse response) {
        String text = switch (response) {
            case ReplayedResponse.Whole whole -> whole.text();
            case ReplayedResponse.Lines lines
            when !lines.lines().isEmpty() -> lines.lines().getFirst();
            case ReplayedResponse.Lines _, ReplayedResponse.None _ -> "";
        };
        String call = step.text("call", "");
        Optional<JsonValue> body = GatewayBody.read(text, call);
        if (call.equals("lease/grant")) {
            body.flatMap(json -> json.field("ID")).ifPresent(id -> leases.add(((JsonValue.Text) id).value()));
        }
        step.map("save").forEach((name, path) -> {
            Optional<JsonValue> value = body;
            for (String part : ((JsonValue.Text) path).value().split("\\.")) {
                value = value.flatMap(json -> json.field(part));
            }
            value.ifPresent(found -> names.save(name, ((JsonValue.Text) found).value()));
        });
    }

    private void rebase() {
        JsonValue header =
                query("kv/range", "{\"key\":\"YQ==\"}").field("header").orElseThrow();
        names.startAt(Long.parseLong(header.text("revision", "0")));
    }

    /** Removes the leases and keys that replaying a recording has created. */
    private void clean() {
        leases.forEach(lease -> query("lease/revoke", "{\"ID\":\"" + lease + "\"}"));
        leases.clear();
        JsonValue keys =
                JsonValue.parse("{\"key\":\"$K/\",\"range_end\":\"$K0\"}").orElseThrow();
        query("kv/deleterange", GatewayBody.encodeRequest(keys, "kv/deleterange", names));
    }

    /** Sends a request. If the replay has already obtained an auth token for root, the request carries that token. */
    private JsonValue query(String call, String body) {
        Map<String, JsonValue> step = new LinkedHashMap<>();
        step.put("call", new JsonValue.Text(call));
        step.put("text", new JsonValue.Text(body));
        if (!names.expand("<root>").equals("<root>")) {
            step.put("token", new JsonValue.Text("<root>"));
        }
        ReplayedResponse response = send(new JsonValue.Fields(new LinkedHashMap<>(step)));
        return response instanceof ReplayedResponse.Whole whole
                ? JsonValue.parse(whole.text()).orElse(new JsonValue.Text(whole.text()))
                : new JsonValue.Text(String.valueOf(response));
    }

    private static Duration seconds(String number) {
        return Duration.ofNanos((long) (Double.parseDouble(number) * 1e9));
    }

    private Duration slower(Duration time) {
        return Duration.ofNanos((long) (time.toNanos() * slow));
    }
}
