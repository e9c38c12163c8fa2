package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.task.Messages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The data lost in an import or export. Immutable.
 *
 * @param names for each kind of loss that occurs, the first {@link #MAX_NAMES} affected keys, or all entries that an
 *     import skips
 * @param counts for each kind of loss that occurs, the number of affected keys
 */
public record Losses(Map<Loss, List<String>> names, Map<Loss, Integer> counts) {

    public static final int MAX_NAMES = 10;
    private static final int MAX_SHOWN = 3;

    /** The memory for the names of skipped entries, which is enough for about 100,000. */
    static final int MAX_SKIPPED_BYTES = 12 << 20;

    private static final int NAME_OVERHEAD_BYTES = 60;
    private static final Set<Loss> SKIPPED = Set.of(
            Loss.EMPTY_DIRECTORY,
            Loss.NO_VALUE,
            Loss.LEASED,
            Loss.LIST,
            Loss.EMPTY_LIST,
            Loss.DOCUMENT,
            Loss.OVERRIDDEN,
            Loss.COLUMN,
            Loss.ABOVE_HEADER,
            Loss.FIELD,
            Loss.BACKSLASHES,
            Loss.VARIABLE,
            Loss.PUT,
            Loss.VALUES,
            Loss.LINE,
            Loss.METADATA);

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
        Collector all = Collector.ofImport(this);
        all.addAll(others);
        return all.losses();
    }

    public Losses without(Loss loss) {
        Map<Loss, List<String>> otherNames = new HashMap<>(names);
        Map<Loss, Integer> otherCounts = new HashMap<>(counts);
        otherNames.remove(loss);
        otherCounts.remove(loss);
        return new Losses(otherNames, otherCounts);
    }

    /** Returns one sentence for each kind of loss. */
    public List<String> describe(Messages texts) {
        return names.keySet().stream().map(loss -> describe(loss, texts)).toList();
    }

    /** Returns a sentence with a few examples. */
    public String describe(Loss loss, Messages texts) {
        List<String> keys = names.getOrDefault(loss, List.of());
        String some = String.join(", ", keys.subList(0, Math.min(MAX_SHOWN, keys.size())))
                + (keys.size() > MAX_SHOWN ? ", \u2026" : "");
        return texts.get("loss." + loss, count(loss), some);
    }

    /** Returns one sentence for each kind of loss, and names every skipped entry in it. */
    public List<String> describeFully(Messages texts) {
        List<String> sentences = new ArrayList<>();
        for (Loss loss : names.keySet()) {
            List<String> all = fullList(loss, texts);
            sentences.add(
                    all.isEmpty()
                            ? describe(loss, texts)
                            : texts.get("loss." + loss, count(loss), String.join(", ", all)));
        }
        return sentences;
    }

    /** Returns the skipped entries of a kind; empty if its sentence names them all. Past the limit, a count follows. */
    public List<String> fullList(Loss loss, Messages texts) {
        if (!SKIPPED.contains(loss) || count(loss) <= MAX_SHOWN) {
            return List.of();
        }
        List<String> all = new ArrayList<>(names.getOrDefault(loss, List.of()));
        if (all.size() < count(loss)) {
            all.add(texts.get("loss.more", count(loss) - all.size()));
        }
        return List.copyOf(all);
    }

    /** Gathers losses. Confined to one thread. */
    public static final class Collector {
        private final Map<Loss, List<String>> names = new EnumMap<>(Loss.class);
        private final Map<Loss, Integer> counts = new EnumMap<>(Loss.class);

        private long spareBytes;

        public Collector() {}

        Collector(Losses initial) {
            addAll(initial);
        }

        /** Returns a collector that keeps the names of all skipped entries. */
        public static Collector ofImport(Losses initial) {
            Collector all = new Collector();
            all.spareBytes = MAX_SKIPPED_BYTES;
            all.addAll(initial);
            return all;
        }

        public void add(Loss loss, String name) {
            add(loss, List.of(name), 1);
        }

        void addAll(Losses losses) {
            losses.names.forEach((loss, keys) -> add(loss, keys, losses.count(loss)));
        }

        void add(Loss loss, List<String> keys, int count) {
            List<String> kept = names.computeIfAbsent(loss, _ -> new ArrayList<>());
            for (String key : keys) {
                if (kept.size() < MAX_NAMES) {
                    kept.add(key);
                } else if (spareBytes > 0 && SKIPPED.contains(loss)) {
                    spareBytes -= NAME_OVERHEAD_BYTES + key.length();
                    kept.add(key);
                }
            }
            counts.merge(loss, count, Integer::sum);
        }

        public Losses losses() {
            return new Losses(names, counts);
        }
    }
}
