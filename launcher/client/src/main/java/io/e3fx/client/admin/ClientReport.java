package io.e3fx.client.admin;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one or more members have recorded about a client. Key ranges are formatted for display.
 *
 * @param methods sorted with the most bytes per second first
 * @param watches the ranges of the open watches; may be fewer than {@code watchCount}
 * @param leases the leases that the client was granted or has renewed, and that still exist
 */
public record ClientReport(
        Id id,
        List<String> members,
        Duration idle,
        List<Method> methods,
        List<Sample> slowest,
        List<Sample> largest,
        long watchCount,
        List<String> watches,
        List<Long> leases) {

    /** Identifies a client. A component is empty if it is unknown. */
    public record Id(String address, String user, String userAgent) {}

    /** The statistics of one API method: its totals, its rates over ten seconds, and the keys of one recent request. */
    public record Method(
            String name,
            String keys,
            long requests,
            long errors,
            String lastError,
            long receivedBytes,
            long sentBytes,
            double requestsPerSecond,
            double bytesPerSecond) {
        public static final Comparator<Method> BUSIEST_FIRST = Comparator.comparingDouble(Method::bytesPerSecond)
                .thenComparingLong(Method::requests)
                .reversed();
        private static final Method NONE = new Method("", "", 0, 0, "", 0, 0, 0, 0);

        private Method plus(Method other) {
            return new Method(
                    name,
                    bytesPerSecond >= other.bytesPerSecond ? keys : other.keys,
                    requests + other.requests,
                    errors + other.errors,
                    lastError.isEmpty() ? other.lastError : lastError,
                    receivedBytes + other.receivedBytes,
                    sentBytes + other.sentBytes,
                    requestsPerSecond + other.requestsPerSecond,
                    bytesPerSecond + other.bytesPerSecond);
        }
    }

    /** One request. {@code bytes} includes its response, and {@code error} is empty on success. */
    public record Sample(
            String member, String method, String keys, Duration age, long micros, long bytes, String error) {}

    public ClientReport {
        Map<String, Method> byName = new TreeMap<>();
        methods.forEach(method -> byName.merge(method.name(), method, Method::plus));
        methods = byName.values().stream().sorted(Method.BUSIEST_FIRST).toList();
        slowest = slowest.stream()
                .sorted(Comparator.comparingLong(one -> -one.micros()))
                .toList();
        largest = largest.stream()
                .sorted(Comparator.comparingLong(one -> -one.bytes()))
                .toList();
        watches = watches.stream().sorted().toList();
        leases = leases.stream().distinct().sorted().toList();
    }

    /** Returns the statistics summed over all API methods. */
    public Method total() {
        return methods.stream().reduce(Method.NONE, Method::plus);
    }

    /** Merges this report with another member's report about the same client. */
    public ClientReport plus(ClientReport other) {
        return new ClientReport(
                id,
                concat(members, other.members),
                idle.compareTo(other.idle) < 0 ? idle : other.idle,
                concat(methods, other.methods),
                concat(slowest, other.slowest),
                concat(largest, other.largest),
                watchCount + other.watchCount,
                concat(watches, other.watches),
                concat(leases, other.leases));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    static ClientReport of(String member, JsonObject json) {
        return new ClientReport(
                new Id(json.text("address"), json.text("user"), json.text("userAgent")),
                List.of(member),
                Duration.ofSeconds(json.number("idleSeconds")),
                json.objects("methods").stream().map(ClientReport::method).toList(),
                json.objects("slowest").stream().map(one -> sample(member, one)).toList(),
                json.objects("largest").stream().map(one -> sample(member, one)).toList(),
                json.number("watchCount"),
                json.objects("watches").stream().map(ClientReport::keys).toList(),
                json.texts("leases").stream()
                        .map(id -> Long.parseUnsignedLong(id, 16))
                        .toList());
    }

    private static Method method(JsonObject json) {
        return new Method(
                json.text("method"),
                keys(json),
                json.number("requests"),
                json.number("errors"),
                json.text("lastError"),
                json.number("receivedBytes"),
                json.number("sentBytes"),
                json.require("requestsPerSecond", Number.class).doubleValue(),
                json.require("bytesPerSecond", Number.class).doubleValue());
    }

    private static Sample sample(String member, JsonObject json) {
        return new Sample(
                member,
                json.text("method"),
                keys(json),
                Duration.ofSeconds(json.number("ageSeconds")),
                json.number("micros"),
                json.number("bytes"),
                json.text("error"));
    }

    /** Formats the keys of a request or watch as {@code KEY}, {@code PREFIX*} or {@code [FROM, END)}. */
    private static String keys(JsonObject json) {
        Bytes zero = Bytes.of("\0");
        Bytes key = Bytes.of(json.bytes("key"));
        Bytes end = Bytes.of(json.bytes("rangeEnd"));
        String more = json.isTrue("partial") ? " \u2026" : "";
        if (end.isEmpty()) {
            return (key.isEmpty() ? "" : key) + more;
        }
        Bytes from = key.equals(zero) ? Bytes.EMPTY : key;
        KeyRange range = new KeyRange(from, end.equals(zero) ? Bytes.EMPTY : end);
        return (range.equals(KeyRange.withPrefix(from)) ? (from.isEmpty() ? "" : from) + "*" : range) + more;
    }
}
