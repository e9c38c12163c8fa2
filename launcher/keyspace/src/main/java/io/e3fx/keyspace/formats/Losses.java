package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.task.Messages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The data lost in an import or export. Immutable.
 *
 * @param names for each kind of loss that occurs, the first {@link #MAX_NAMES} affected keys
 * @param counts for each kind of loss that occurs, the number of affected keys
 */
public record Losses(Map<Loss, List<String>> names, Map<Loss, Integer> counts) {

    public static final int MAX_NAMES = 10;
    private static final int MAX_SHOWN = 3;

    public static final Losses NONE = new Losses(Map.of(), Map.of());

    public Losses {
        Map<Loss, List<String>> copy = new EnumMap<>(Loss.class);
        names.forEach((loss, keys) -> copy.put(loss, List.copyOf(keys)));
        names = Collections.unmodifiableMap(copy);
        counts = Map.copyOf(counts);
    }

    public int count(Loss loss) {
        return counts.getOrDefault(loss, 0);
    }

    public Losses plus(Losses others) {
        Collector all = new Collector(this);
        all.addAll(others);
        return all.losses();
    }

    /** Returns one sentence for each kind of loss. */
    public List<String> describe(Messages texts) {
        return names.entrySet().stream()
                .map(loss -> {
                    List<String> keys = loss.getValue();
                    String some = String.join(", ", keys.subList(0, Math.min(MAX_SHOWN, keys.size())))
                            + (keys.size() > MAX_SHOWN ? ", \u2026" : "");
                    return texts.get("loss." + loss.getKey(), count(loss.getKey()), some);
                })
                .toList();
    }

    /** Gathers losses. Confined to one thread. */
    public static final class Collector {
        private final Map<Loss, List<String>> names = new EnumMap<>(Loss.class);
        private final Map<Loss, Integer> counts = new EnumMap<>(Loss.class);

        public Collector() {}

        Collector(Losses initial) {
            addAll(initial);
        }

        public void add(Loss loss, String name) {
            add(loss, List.of(name), 1);
        }

        private void addAll(Losses losses) {
            losses.names.forEach((loss, keys) -> add(loss, keys, losses.count(loss)));
        }

        void add(Loss loss, List<String> keys, int count) {
            List<String> kept = names.computeIfAbsent(loss, _ -> new ArrayList<>());
            kept.addAll(keys.subList(0, Math.min(keys.size(), MAX_NAMES - kept.size())));
            counts.merge(loss, count, Integer::sum);
        }

        public Losses losses() {
            return new Losses(names, counts);
        }
    }
}
