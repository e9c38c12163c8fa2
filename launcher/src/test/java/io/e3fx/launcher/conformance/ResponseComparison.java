package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.launcher.conformance.WireClient.Head;
import io.e3fx.launcher.conformance.WireClient.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a response with its recording, byte for byte. Confined to one thread. */
final class ResponseComparison {
    /** Headers that are always compared. If the recording lacks one, the response must lack it too. */
    private static final List<String> TRACKED = List.of(
            "Content-Type",
            "X-Etcd-Cluster-Id",
            "X-Etcd-Index",
            "X-Raft-Index",
            "X-Raft-Term",
            "Allow",
            "Location",
            "X-Content-Type-Options",
            "WWW-Authenticate");

    private static final int SHORT = 300;

    private final Placeholders names;
    private final List<String> differences = new ArrayList<>();

    private ResponseComparison(Placeholders names) {
        this.names = names;
    }

    /**
     * Returns a description of each difference.
     *
     * @param expect the recorded response
     * @param alsoTracked additional headers to compare
     */
    static List<String> differences(
            JsonValue expect, ReplayedResponse response, List<String> alsoTracked, Placeholders names) {
        ResponseComparison comparison = new ResponseComparison(names);
        switch (response) {
            case ReplayedResponse.None(String reason) -> comparison.add("no response: " + reason);
            case ReplayedResponse.Whole whole -> {
                comparison.head(expect, whole.head(), alsoTracked);
                comparison.body(expect, whole);
            }
            case ReplayedResponse.Lines lines -> {
                comparison.head(expect, lines.head(), alsoTracked);
                comparison.events(expect, lines);
            }
        }
        return comparison.differences;
    }

    private void add(String difference) {
        differences.add(difference);
    }

    private void head(JsonValue expect, Head head, List<String> alsoTracked) {
        String status = expect.text("status", "" + head.status());
        if (!status.equals("" + head.status())) {
            add("status: expected " + status + ", got " + head.status());
        }
        if (expect.field("headers").isEmpty()) {
            return;
        }
        Map<String, JsonValue> expected = expect.map("headers");
        for (String name : Stream.concat(TRACKED.stream(), alsoTracked.stream()).toList()) {
            List<Header> got = head.headers().stream()
                    .filter(h -> h.name().equalsIgnoreCase(name))
                    .toList();
            header(name, Optional.ofNullable(expected.get(name)), got);
        }
    }

    private void header(String name, Optional<JsonValue> expected, List<Header> got) {
        if (expected.isEmpty()) {
            got.forEach(header -> add("header " + name + ": expected none, got " + header.value()));
            return;
        }
        String value = ((JsonValue.Text) expected.get()).value();
        boolean matches = got.size() == 1
                && got.getFirst().name().equals(name)
                && names.matches(value, got.getFirst().value());
        if (!matches) {
            add("header " + name + ": expected " + names.expand(value) + ", got " + got);
        }
    }

    private void body(JsonValue expect, ReplayedResponse.Whole whole) {
        String text = whole.text();
        expect.field("body").ifPresent(body -> json("body", body, text, expect, expect.is("newline")));
        expect.field("text").ifPresent(expected -> plain(((JsonValue.Text) expected).value(), text));
        for (JsonValue part : expect.list("contains")) {
            String expected = names.expand(((JsonValue.Text) part).value());
            if (!text.contains(expected)) {
                add("body: " + expected + " is not in it: " + shortened(text));
            }
        }
    }

    private void plain(String expected, String text) {
        if (!names.matches(expected, text)) {
            add("body: expected " + shortened(names.expand(expected)) + ", got " + shortened(text));
        }
    }

    private void events(JsonValue expect, ReplayedResponse.Lines response) {
        if (expect.field("events").isPresent()) {
            List<JsonValue> expected = expect.list("events");
            if (expected.size() != response.lines().size()) {
                add("events: expected " + expected.size() + ", got " + response.lines());
            }
            for (int i = 0; i < Math.min(expected.size(), response.lines().size()); i++) {
                json("events[" + i + "]", expected.get(i), response.lines().get(i), expect, true);
            }
        }
        if (expect.field("closed").isPresent() && expect.is("closed") != response.closed()) {
            add(response.closed() ? "the response ended" : "the answer did not end");
        }
    }

    private void json(String where, JsonValue expected, String text, JsonValue expect, boolean newline) {
        Optional<JsonValue> got = JsonValue.parse(text);
        if (got.isEmpty()) {
            add(where + ": expected " + shortened(expected.compact()) + ", got " + shortened(text));
            return;
        }
        value(where, expected, got.get(), expect);
        String compact = got.get().compact() + (newline ? "\n" : "");
        if (!compact.equals(asWritten(text))) {
            add(where + ": expected the bytes " + shortened(compact) + ", got " + shortened(text));
        }
    }

    /**
     * Replaces the JSON escape sequence for U+FFFD with the character itself. Go writes that sequence in place of
     * invalid UTF-8.
     */
    private static String asWritten(String text) {
        return text.replace("\\ufffd", "\ufffd");
    }

    private void value(String where, JsonValue expected, JsonValue got, JsonValue expect) {
        if (expected instanceof JsonValue.Fields && got instanceof JsonValue.Fields) {
            fields(where, ((JsonValue.Fields) expected).values(), ((JsonValue.Fields) got).values(), expect);
        } else if (expected instanceof JsonValue.Elements && got instanceof JsonValue.Elements) {
            elements(where, ((JsonValue.Elements) expected).values(), ((JsonValue.Elements) got).values(), expect);
        } else if (!matches(expected, got)) {
            String text = expected instanceof JsonValue.Text(String t) ? names.expand(t) : expected.compact();
            add(where + ": expected " + shortened(text) + ", got " + shortened(got.compact()));
        }
    }

    private boolean matches(JsonValue expected, JsonValue got) {
        if (!(expected instanceof JsonValue.Text(String pattern))) {
            return expected.equals(got);
        }
        return switch (got) {
            case JsonValue.Text(String text) -> !Placeholders.isNumeric(pattern) && names.matches(pattern, text);
            case JsonValue.Number(String digits) -> pattern.startsWith("<") && names.matchesNumber(pattern, digits);
            case JsonValue.Word _, JsonValue.Fields _, JsonValue.Elements _ -> pattern.equals("<any>");
        };
    }

    private void fields(String where, Map<String, JsonValue> expected, Map<String, JsonValue> got, JsonValue expect) {
        expected.forEach((name, value) -> {
            if (got.containsKey(name)) {
                value(where + "." + name, value, got.get(name), expect);
            } else {
                add(where + ": field " + name + " is missing");
            }
        });
        List<String> foreign =
                got.keySet().stream().filter(n -> !expected.containsKey(n)).toList();
        if (!foreign.isEmpty() && !expect.is("partial")) {
            add(where + ": unexpected fields " + foreign);
        }
        List<String> order = expected.keySet().stream().filter(got::containsKey).toList();
        List<String> gotOrder =
                got.keySet().stream().filter(expected::containsKey).toList();
        if (!order.equals(gotOrder)) {
            add(where + ": expected the order " + order + ", got " + gotOrder);
        }
    }

    private void elements(String where, List<JsonValue> expected, List<JsonValue> got, JsonValue expect) {
        if (expected.size() != got.size()) {
            add(where + ": expected " + expected.size() + " elements, got " + got.size());
            return;
        }
        List<JsonValue> wanted = expected;
        List<JsonValue> found = got;
        if (where.endsWith(".members")) {
            List<String> ids = got.stream().map(member -> member.text("id", "")).toList();
            if (!ids.equals(ids.stream().sorted(ResponseComparison::byNumber).toList())) {
                add(where + ": not in the order of their IDs: " + ids);
            }
            wanted = sorted(expected);
            found = sorted(got);
        } else if (where.endsWith(".nodes") && !expect.is("ordered")) {
            wanted = sorted(expected);
            found = sorted(got);
        }
        for (int i = 0; i < wanted.size(); i++) {
            value(where + "[" + i + "]", wanted.get(i), found.get(i), expect);
        }
    }

    private static int byNumber(String oneId, String otherId) {
        return Long.compareUnsigned(Long.parseUnsignedLong(oneId, 16), Long.parseUnsignedLong(otherId, 16));
    }

    /** Sorts nodes by key, and members by name and peer URL. */
    private List<JsonValue> sorted(List<JsonValue> elements) {
        return elements.stream()
                .sorted((one, other) -> identity(one).compareTo(identity(other)))
                .toList();
    }

    private String identity(JsonValue element) {
        return names.expand(element.text("key", "") + element.text("name", "") + element.text("peerURLs", ""));
    }

    private static String shortened(String text) {
        int bytes = text.getBytes(UTF_8).length;
        return text.length() <= SHORT ? text : text.substring(0, SHORT) + "... (" + bytes + " bytes)";
    }
}
