package io.e3fx.keyspace.task;

import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Write;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the keys that an operation affects, by effect. Provides the wording for all task confirmations and results.
 * Immutable.
 */
public record KeyTally(Map<Effect, Integer> counts) {
    public static final KeyTally NONE = new KeyTally(Map.of());

    /** The effects on a key, in display order. */
    public enum Effect {
        MOVE,
        /** A moved key overwrites an existing key. */
        REPLACE,
        CREATE,
        UPDATE,
        DELETE,
        /** A directory that contains an unknown number of keys is deleted. */
        DELETE_TREE,
        /**
         * A write affects a v2 directory rather than a key. This effect is displayed only if the tally has no other.
         */
        DIRECTORY
    }

    public KeyTally {
        counts = Map.copyOf(counts);
    }

    public static KeyTally of(Effect effect, int count) {
        return count == 0 ? NONE : new KeyTally(Map.of(effect, count));
    }

    /** Returns the tally for one atomic group of writes. */
    public static KeyTally of(List<Write> writes) {
        return writes.stream().map(KeyTally::of).reduce(NONE, KeyTally::plus).asGroup();
    }

    private static KeyTally of(Write write) {
        return switch (write) {
            case Write.Put put -> of(put.guard().equals(Guard.ABSENT) ? Effect.CREATE : Effect.UPDATE, 1);

            case Write.SetTtl _ -> of(Effect.UPDATE, 1);
            case Write.Delete _ -> of(Effect.DELETE, 1);
            case Write.DeletePrefix _ -> of(Effect.DELETE_TREE, 1);
            case Write.Extension _ -> of(Effect.DIRECTORY, 1);
        };
    }

    /**
     * Returns this tally with its writes treated as one atomic group. A group of exactly one put and one delete counts
     * as a move. If that put overwrites a key, a replacement is counted too. The two writes that move a v2 directory
     * count as one.
     */
    public KeyTally asGroup() {
        if (equals(of(Effect.DIRECTORY, 2))) {
            return of(Effect.DIRECTORY, 1);
        }
        boolean isMove = count(Effect.DELETE) == 1 && count(Effect.CREATE) + count(Effect.UPDATE) == 1;
        return isMove ? of(Effect.MOVE, 1).plus(of(Effect.REPLACE, count(Effect.UPDATE))) : this;
    }

    public KeyTally plus(KeyTally other) {
        Map<Effect, Integer> sum = new EnumMap<>(Effect.class);
        sum.putAll(counts);
        other.counts.forEach((effect, count) -> sum.merge(effect, count, Integer::sum));
        sum.values().removeIf(count -> count == 0);
        return new KeyTally(sum);
    }

    public int count(Effect effect) {
        return counts.getOrDefault(effect, 0);
    }

    /** Whether any existing key is overwritten, moved or deleted. */
    public boolean isDestructive() {
        return Stream.of(Effect.MOVE, Effect.UPDATE, Effect.DELETE, Effect.DELETE_TREE)
                .anyMatch(counts::containsKey);
    }

    /** Describes the planned effects: "Create 1 key, delete 2 keys". */
    public String plannedText(Messages texts) {
        return text("", texts);
    }

    /** Describes the applied effects: "Created 1 key, deleted 2 keys". */
    public String doneText(Messages texts) {
        return text(".done", texts);
    }

    private String text(String tense, Messages texts) {
        String text = counts.isEmpty()
                ? texts.get("tally.none" + tense)
                : Stream.of(Effect.values())
                        .filter(effect -> count(effect) > 0 && (effect != Effect.DIRECTORY || counts.size() == 1))
                        .map(effect -> texts.get("tally." + effect + tense, count(effect)))
                        .collect(Collectors.joining(texts.get("tally.between")));
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
