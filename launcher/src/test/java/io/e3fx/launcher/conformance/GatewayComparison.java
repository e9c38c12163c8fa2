package io.e3fx.launcher.conformance;

import io.e3fx.launcher.conformance.WireClient.Head;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Compares a response of the v3 JSON gateway with its recording. Confined to one thread. */
final class GatewayComparison {
    /** The etcd 3.6 fields that e3fx members send, and that the recordings of etcd 3.5 lack. */
    private static final Set<String> SINCE_3_6 = Set.of("body.dbSizeQuota", "body.hash_revision");

    private final Placeholders names;
    private final boolean isPartial;
    private final List<String> differences = new ArrayList<>();

    private GatewayComparison(Placeholders names, boolean isPartial) {
        this.names = names;
        this.isPartial = isPartial;
    }

    /**
     * Returns a description of each difference.
     *
     * @param step the recorded step, including the expected response
     * @param call the request path below {@code /v3/}; empty for other paths
     */
    static List<String> differences(JsonValue step, String call, ReplayedResponse response, Placeholders names) {
        JsonValue expect = step.field("expect").orElse(new JsonValue.Fields(new LinkedHashMap<>()));
        GatewayComparison comparison = new GatewayComparison(names, expect.is("partial"));
        switch (response) {
            case ReplayedResponse.None(String reason) -> comparison.add("no response: " + reason);
            case ReplayedResponse.Whole whole -> {
                comparison.head(expect, whole.head());
                comparison.body(expect, whole.text(), call);
            }
            case ReplayedResponse.Lines lines -> {
                comparison.head(expect, lines.head());
                comparison.messages(step, expect, lines, call);
            }
        }
        return comparison.differences;
    }

    private void add(String difference) {
        differences.add(difference);
    }

    private void head(JsonValue expect, Head head) {
        if (expect.field("status").isEmpty()) {
            return;
        }
        if (!expect.text("status", "").equals("" + head.status())) {
            add("status: expected " + expect.text("status", "") + ", got " + head.status());
        }
        header("Content-Type", expect.text("type", "application/json"), head);
        expect.map("headers")
                .forEach((name, value) -> header(name, expect.map("headers").get(name), head));
    }

    private void header(String name, JsonValue expected, Head head) {
        header(name, expected instanceof JsonValue.Text(var text) ? text : "null", head);
    }

    /**
     * Compares an HTTP header with its recording. An expected value of {@code "null"} means that the header must be
     * absent.
     */
    private void header(String name, String expected, Head head) {
        String got = head.value(name);
        if (!(expected.equals("null") ? got.isEmpty() : names.matches(expected, got))) {
            add("header " + name + ": expected " + expected + ", got " + got);
        }
    }

    private void body(JsonValue expect, String text, String call) {
        expect.field("text").ifPresent(expected -> value("text", expected, new JsonValue.Text(text)));
        expect.field("body")
                .ifPresent(expected -> GatewayBody.read(text, call)
                        .ifPresentOrElse(
                                got -> value("body", expected, got), () -> add("body: not a JSON object: " + text)));
    }

    private void messages(JsonValue step, JsonValue expect, ReplayedResponse.Lines response, String call) {
        List<JsonValue> got = response.lines().stream()
                .map(line -> GatewayBody.read(line, call).orElse(new JsonValue.Text(line)))
                .toList();
        if (expect.field("messages").isPresent()) {
            value(
                    "messages",
                    expect.field("messages").get(),
                    new JsonValue.Elements(step.is("merge") ? merged(got) : got));
        }
        if (expect.field("closed").isPresent() && expect.is("closed") != response.closed()) {
            add(response.closed() ? "the response ended" : "the answer did not end");
        }
    }

    /** Merges all events into one message, for cases in which the member may batch them as it likes. */
    private static List<JsonValue> merged(List<JsonValue> messages) {
        List<JsonValue> events = messages.stream()
                .flatMap(message -> message.field("result").stream())
                .flatMap(result -> result.list("events").stream())
                .toList();
        SequencedMap<String, JsonValue> only = new LinkedHashMap<>(Map.of("events", new JsonValue.Elements(events)));
        return List.of(new JsonValue.Fields(only));
    }

    private void value(String where, JsonValue expected, JsonValue got) {
        String name = where.substring(where.lastIndexOf('.') + 1);
        if (expected instanceof JsonValue.Fields(var wanted) && got instanceof JsonValue.Fields) {
            fields(where, wanted, got);
        } else if (expected instanceof JsonValue.Elements(var wanted)
                && got instanceof JsonValue.Elements(var elements)) {
            elements(where, wanted, elements);
        } else if (name.equals("header") && expected instanceof JsonValue.Text(var revision)) {
            header(where, revision, got);
        } else if (!matches(expected, got)) {
            String text = expected instanceof JsonValue.Text(var t) ? names.expand(t) : expected.compact();
            add(where + ": expected " + text + ", got " + got.compact());
        }
    }

    private boolean matches(JsonValue expected, JsonValue got) {
        if (!(expected instanceof JsonValue.Text(var pattern))) {
            return expected.equals(got);
        }
        return switch (got) {
            case JsonValue.Text(var text)
            when pattern.startsWith("<ttl:") ->
                // Also accept a remaining TTL that is one second higher than recorded, because e3fx may respond before
                // the TTL has begun to count down.
                names.matchesNumber(pattern, text) || names.matchesNumber(pattern, "" + (Long.parseLong(text) - 1));
            case JsonValue.Text(var text) -> names.matches(pattern, text);
            case JsonValue.Number(var digits) -> pattern.startsWith("<") && names.matches(pattern, digits);
            case JsonValue.Word _, JsonValue.Fields _, JsonValue.Elements _ -> pattern.equals("<any>");
        };
    }

    private void fields(String where, Map<String, JsonValue> expected, JsonValue got) {
        expected.forEach((name, value) -> got.field(name)
                .ifPresentOrElse(
                        found -> value(where + "." + name, value, found),
                        () -> add(where + ": " + name + " is missing")));
        Optional<JsonValue> message = got.field("message");
        ((JsonValue.Fields) got).values().forEach((name, value) -> {
            // Allow these extra error fields. Different gateway versions send different ones, and e3fx sends all of
            // them to support every client.
            boolean isRedundant = (name.equals("error") && Optional.of(value).equals(message))
                    || name.equals("grpc_code")
                    || name.equals("http_code");
            if (!isPartial && !expected.containsKey(name) && !isRedundant && !SINCE_3_6.contains(where + "." + name)) {
                add(where + ": unexpected " + name + ": " + value.compact());
            }
        });
    }

    /**
     * Compares a JSON array with its recording. If the expected list starts with {@code <some>}, extra elements are
     * allowed. The order of elements is ignored in arrays named {@code members} or {@code keys}.
     */
    private void elements(String where, List<JsonValue> expected, List<JsonValue> got) {
        if (!expected.isEmpty() && expected.getFirst().equals(new JsonValue.Text("<some>"))) {
            for (JsonValue one : expected.subList(1, expected.size())) {
                if (got.stream().noneMatch(element -> isAsExpected(one, element))) {
                    add(where + ": " + one.compact() + " is not in it");
                }
            }
            return;
        }
        if (expected.size() != got.size()) {
            add(where + ": expected " + expected.size() + " elements, got " + got);
            return;
        }
        boolean isSet = where.endsWith(".keys") || where.endsWith(".members");
        List<JsonValue> wanted = isSet ? expected.stream().sorted(order()).toList() : expected;
        List<JsonValue> found = isSet ? got.stream().sorted(order()).toList() : got;
        for (int i = 0; i < wanted.size(); i++) {
            value(where + "[" + i + "]", wanted.get(i), found.get(i));
        }
    }

    private Comparator<JsonValue> order() {
        return Comparator.comparing(
                json -> names.expand(json instanceof JsonValue.Text(var text) ? text : json.text("ID", "")));
    }

    private boolean isAsExpected(JsonValue expected, JsonValue got) {
        GatewayComparison inner = new GatewayComparison(names, isPartial);
        inner.value("", expected, got);
        return inner.differences.isEmpty();
    }

    /**
     * Checks a v3 response header. The revision must match the recording. The cluster ID and member ID must be those of
     * the member that was called, and the term must be positive.
     */
    private void header(String where, String revision, JsonValue got) {
        String expected = "cluster_id=%s member_id=%s revision=%s raft_term=1 or more"
                .formatted(names.expand("<cid>"), names.expand("<asked.id>"), names.expand(revision));
        boolean isRight = got.text("cluster_id", "").equals(names.expand("<cid>"))
                && got.text("member_id", "").equals(names.expand("<asked.id>"))
                && got.text("raft_term", "").matches("[1-9][0-9]*")
                && names.matches(revision, got.text("revision", "0"));
        if (!isRight) {
            add(where + ": expected " + expected + ", got " + got.compact());
        }
    }
}
