package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A recorded exchange with etcd. The README.md next to the recordings explains the format.
 *
 * @param name a unique name, also used as the key prefix
 * @param tags such as {@code cluster}
 * @param before setup steps, which are not compared
 * @param steps the steps whose responses are compared
 * @param after clean-up steps, which always run and are not compared
 */
record Recording(String name, Set<String> tags, List<Step> before, List<Step> steps, List<Step> after) {

    private static final List<String> FILES = List.of(
            "00-seed",
            "01-keys",
            "02-directories",
            "03-compare",
            "04-ttl",
            "05-watch",
            "06-input",
            "07-endpoints",
            "08-cluster",
            "90-auth");

    sealed interface Step {}

    /**
     * A request and its expected response.
     *
     * @param background if present, the request runs in the background, and a later step uses this name to await the
     *     response
     */
    record Exchange(Call call, Optional<String> background, JsonValue expect, Checks checks) implements Step {}

    /**
     * An HTTP request.
     *
     * @param node the member to send it to: 0, 1, 2, {@code leader} or {@code follower}
     * @param raw the literal request; if present, the method, target, body and headers are ignored
     */
    record Call(
            String node,
            Optional<String> raw,
            String method,
            String target,
            Optional<String> body,
            Map<String, String> headers) {}

    /**
     * How a response is obtained and compared.
     *
     * @param repeat how many times the request is sent; only the last response is compared
     * @param retry how long to retry until the response matches
     * @param save the values to save for later steps; maps a name to a path in the response body
     * @param tracked additional headers to compare
     */
    record Checks(int repeat, Duration retry, Map<String, String> save, List<String> tracked) {}

    /**
     * A step that collects the response of a background request.
     *
     * @param count the number of lines to wait for. If it is 0, the step waits for the whole timeout. If it is empty,
     *     the step waits for the end of the response.
     */
    record Await(String background, OptionalInt count, Duration timeout, JsonValue expect) implements Step {}

    record Sleep(Duration time) implements Step {}

    /** A step that sets the recording's {@code <i>} placeholder to the current etcd index. */
    record Rebase(Map<String, String> headers) implements Step {}

    static List<Recording> all() {
        return FILES.stream().flatMap(Recording::file).toList();
    }

    private static Stream<Recording> file(String name) {
        String resource = "/conformance/" + name + ".json";
        try (InputStream in = Recording.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("no resource " + resource);
            }
            JsonValue content =
                    JsonValue.parse(new String(in.readAllBytes(), UTF_8)).orElseThrow();
            return content.list("cases").stream().map(Recording::of);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Recording of(JsonValue json) {
        return new Recording(
                json.text("name", ""),
                json.list("tags").stream()
                        .map(tag -> ((JsonValue.Text) tag).value())
                        .collect(Collectors.toCollection(TreeSet::new)),
                json.list("before").stream().map(Recording::step).toList(),
                json.list("steps").stream().map(Recording::step).toList(),
                json.list("finally").stream().map(Recording::step).toList());
    }

    private static Step step(JsonValue json) {
        JsonValue expect = json.field("difference")
                .or(() -> json.field("expect"))
                .orElse(new JsonValue.Fields(new LinkedHashMap<>()));
        if (json.field("sleep").isPresent()) {
            return new Sleep(seconds(json.text("sleep", "")));
        }
        if (json.field("rebase").isPresent()) {
            return new Rebase(headers(json));
        }
        if (json.field("await").isPresent()) {
            String count = json.text("count", "");
            return new Await(
                    json.text("await", ""),
                    count.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(count)),
                    seconds(json.text("timeout", "10")),
                    expect);
        }
        Checks checks = new Checks(
                Integer.parseInt(json.text("repeat", "1")),
                seconds(json.text("retry", "0")),
                texts(json.map("save")),
                json.list("track").stream()
                        .map(name -> ((JsonValue.Text) name).value())
                        .toList());
        return new Exchange(call(json), text(json, "id"), expect, checks);
    }

    private static Call call(JsonValue json) {
        String query = text(json, "query").map(text -> "?" + text).orElse("");
        Optional<String> body = text(json, "form")
                .or(() -> json.field("body")
                        .map(value ->
                                value instanceof JsonValue.Text(var text) ? text : withPlaceholders(value.compact())));
        return new Call(
                json.text("node", "0"),
                text(json, "raw"),
                json.text("method", "GET"),
                json.text("path", "") + query,
                body,
                headers(json));
    }

    private static String withPlaceholders(String compact) {
        return compact.replace("\\u003c", "<").replace("\\u003e", ">");
    }

    private static Map<String, String> headers(JsonValue json) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Accept", "*/*");
        if (json.field("form").isPresent()) {
            headers.put("Content-Type", "application/x-www-form-urlencoded");
        } else if (json.field("body")
                .filter(body -> !(body instanceof JsonValue.Text))
                .isPresent()) {
            headers.put("Content-Type", "application/json");
        }
        text(json, "auth").ifPresent(user -> headers.put("Authorization", WireClient.basic(user)));
        headers.putAll(texts(json.map("headers")));
        return headers;
    }

    private static Map<String, String> texts(Map<String, JsonValue> values) {
        Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((name, value) -> texts.put(name, ((JsonValue.Text) value).value()));
        return texts;
    }

    private static Optional<String> text(JsonValue json, String name) {
        return json.field(name).map(value -> ((JsonValue.Text) value).value());
    }

    private static Duration seconds(String number) {
        return Duration.ofNanos((long) (Double.parseDouble(number) * 1e9));
    }
}
