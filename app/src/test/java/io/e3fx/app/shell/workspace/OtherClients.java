package io.e3fx.app.shell.workspace;

import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The clients that use the cluster of a {@link KeysModel} past the tab's link. */
record OtherClients(KeysSetup setup, KeysSubject subject) {
    /** A search lists 10,000 keys. */
    private static final int CROWD = 10_100;

    /** The keys that the tab's user may read. */
    StoredKeys stored() {
        if (setup.isV2()) {
            String body = subject.http("GET", "/v2/keys/?recursive=true&quorum=true", "");
            try {
                return StoredKeys.ofV2(JsonObject.parse(body).object("node"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        SortedMap<String, StoredKeys.Version> keys = subject.keys();
        keys.keySet().removeIf(key -> !setup.mayRead(key));
        return StoredKeys.ofV3(keys, setup.separator());
    }

    /** Sends the v3 watch about this many kilobytes, and leaves no key. */
    void flood(int kilobytes) {
        if (setup.isV2()) {
            return;
        }
        String key = String.join(setup.separator(), "", "a", "z");
        for (int left = kilobytes; left > 0; left -= 1_200) {
            subject.commit(Map.of(key, "z".repeat(Math.min(left, 1_200) << 10)), false, List.of());
        }
        subject.commit(Map.of(), false, List.of(key));
    }

    void write(KeysStep step) {
        if (setup.isV2()) {
            writeV2(step);
            return;
        }
        String key = step.key();
        String separator = setup.separator();
        Map<String, String> put = Map.of(key, step.value());
        switch (step.kind()) {
            case PUT -> subject.commit(put, false, List.of());
            case PUT_WITH_TTL, REFRESH_TTL -> subject.commit(put, true, List.of());
            case DELETE -> subject.commit(Map.of(), false, List.of(existingKey(step)));
            case DELETE_KEY -> subject.commit(Map.of(), false, List.of(key));
            case DELETE_BELOW -> subject.deleteRange(key + separator, key + separator + "~");
            case REPLACE ->
                subject.commit(
                        put,
                        false,
                        Stream.of(existingKey(step))
                                .filter(other -> !other.equals(key))
                                .toList());
            case CREATE -> subject.commit(Map.of(key, step.value(), key + step.otherKey(), "x"), false, List.of());
            case EXPIRE -> subject.expireLease();
            case PUT_CROWD -> putCrowd();
            case DELETE_MOST_OF_CROWD -> deleteMostOfCrowd();
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    private void putCrowd() {
        if (!subject.keys().containsKey(crowdKey(0))) {
            Map<String, String> puts = new TreeMap<>();
            IntStream.range(0, CROWD).forEach(i -> puts.put(crowdKey(i), "z"));
            subject.commit(puts, false, List.of());
        }
    }

    private void deleteMostOfCrowd() {
        for (int end = 1_005; end < CROWD; end += 1_005) {
            subject.pass(Duration.ofMillis(300));
            subject.deleteRange(crowdKey(0), crowdKey(end));
        }
    }

    private static String crowdKey(int number) {
        return "/c/ab" + (100_000 + number);
    }

    private String existingKey(KeysStep step) {
        List<String> keys = List.copyOf((setup.isV2() ? stored().values() : subject.keys()).keySet());
        return keys.isEmpty() ? step.otherKey() : keys.get(step.number() % keys.size());
    }

    /** v2 rejects many of these, such as a put below a key. */
    private void writeV2(KeysStep step) {
        String target = "/v2/keys" + step.key();
        // A v2 connection cannot start at a key.
        String form = step.key().equals(setup.top())
                ? "dir=true"
                : "value=" + step.value().replace("+", "%2B");
        switch (step.kind()) {
            case PUT -> subject.http("PUT", target, form);
            case PUT_WITH_TTL -> subject.http("PUT", target, form + "&ttl=1");
            case DELETE -> subject.http("DELETE", "/v2/keys" + existingKey(step), "");
            case DELETE_KEY, DELETE_BELOW -> subject.http("DELETE", target + "?recursive=true", "");
            case REPLACE -> subject.http("PUT", "/v2/keys" + existingKey(step), "dir=true");
            case CREATE -> subject.http("PUT", target, "dir=true");
            case REFRESH_TTL -> refreshTtl(step.key());
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    /** A refresh has no event, so the tab can learn of it only for a key that was about to expire. */
    private void refreshTtl(String key) {
        StoredKeys.Version version = stored().versions().get(key);
        if (version != null && version.hasTtl()) {
            subject.http("PUT", "/v2/keys" + key, "ttl=3600&refresh=true&prevExist=true");
        }
    }
}
