package io.e3fx.client.transport;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The headers of a response. Immutable.
 *
 * @param map the values by name; the constructor converts the names to lower case
 */
public record HttpHeaders(Map<String, List<String>> map) {

    public HttpHeaders {
        Map<String, List<String>> lower = new TreeMap<>();
        map.forEach((name, values) -> lower.put(name.toLowerCase(Locale.ROOT), List.copyOf(values)));
        map = Collections.unmodifiableMap(lower);
    }

    public Optional<String> firstValue(String name) {
        return map.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()).stream()
                .findFirst();
    }
}
