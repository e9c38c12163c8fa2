package io.e3fx.app.shell.workspace;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One step of {@link KeysModel}. Every step is possible in every state, so any steps can be left out of a failed run.
 *
 * @param number selects a row, a member, a revision or a duration
 */
record KeysStep(Kind kind, String key, String otherKey, String value, int number) {
    enum Kind {
        PUT(18),
        PUT_WITH_TTL(3),
        /** In v2, a TTL is extended without an event. */
        REFRESH_TTL(0),
        /** Deletes the key that the number selects. */
        DELETE(10),
        DELETE_KEY(1),
        DELETE_BELOW(6),
        /** In v3, a transaction that puts one key and deletes another. In v2, a directory replaces the key. */
        REPLACE(4),
        /** In v3, a transaction that puts two keys. In v2, an empty directory is created. */
        CREATE(3),
        EXPIRE(2),
        PUT_CROWD(0),
        DELETE_MOST_OF_CROWD(0),

        CLICK(16),
        COLLAPSE(2),
        GO_TO(3),
        /** Opens the key, even if a directory has its name. */
        OPEN(6),
        SWITCH_TAB(3),
        SEARCH_NAMES(3),
        SEARCH_PATH(1),
        SEARCH_VALUES(1),
        OPEN_HIT(1),
        ALL_LEVELS(2),
        REFRESH(1),
        TRAVEL(1),
        RETURN(2),
        HIDE(1),
        SHOW(1),

        TYPE(10),
        MERGE(2),
        /** Saves, overwrites or recreates. */
        SAVE(7),
        SAVE_ALL(1),
        DISCARD(1),
        NEW_KEY(2),
        RENAME(2),
        DELETE_SHOWN(2),
        UNDO(2),
        RESTART(1),

        /** The user clicks a row, another client soon writes at or below it, and the tab is checked. */
        RACE(5),

        WAIT(14),
        HOLD_RESPONSE(5),
        HOLD_READS(1),
        HOLD_WRITE(2),
        LOSE_WRITE(2),
        RELEASE(3),
        DROP_WATCH(3),
        COMPACT(3),
        /** Narrows the v3 watch if the number is odd, or the tab is hidden. */
        FLOOD(1),
        DISTURB_MEMBER(2),
        READ_FROM_LAGGING(0),
        CHECK_OPEN_ROW(0),
        /** Ends all faults, and compares the tab with the cluster. */
        CHECK(1);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }

        private int weight(KeysSetup setup) {
            boolean isCrowdStep = this == PUT_CROWD || this == DELETE_MOST_OF_CROWD || this == SEARCH_NAMES;
            return setup == KeysSetup.V3_CROWDED && isCrowdStep ? 8 : weight;
        }
    }

    /** Returns a few puts, followed by random steps with a {@link KeysStory} among them. */
    static List<KeysStep> random(KeysSetup setup, long seed, int count) {
        Random random = new Random(seed * 7919 + setup.ordinal());
        List<Kind> kinds = Stream.of(Kind.values())
                .flatMap(kind -> Collections.nCopies(kind.weight(setup), kind).stream())
                .toList();
        List<KeysStep> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Kind kind = i < 3 ? Kind.PUT : kinds.get(random.nextInt(kinds.size()));
            boolean isMarker = setup == KeysSetup.V3_MARKERS && random.nextInt(3) == 0;
            String value = isMarker ? KeysSetup.MARKER : "xy".charAt(random.nextInt(2)) + String.valueOf(i);
            steps.add(new KeysStep(kind, name(setup, random), name(setup, random), value, random.nextInt(60)));
        }
        String key = setup.top() + name(setup, random);
        steps.addAll(3 + random.nextInt(count - 3), KeysStory.of(setup, seed).steps(setup, key, random::nextInt));
        return steps;
    }

    /** Names are so few that most keys are also prefixes. "a-" sorts between the key "a" and the keys below it. */
    private static String name(KeysSetup setup, Random random) {
        List<String> segments = List.of("a", "a", "a", "a", "b", "b", "b", "a-");
        return IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(_ -> setup.separator() + segments.get(random.nextInt(segments.size())))
                .collect(Collectors.joining());
    }

    KeysStep as(Kind otherKind, String name) {
        return new KeysStep(otherKind, name, otherKey, value, number);
    }

    @Override
    public String toString() {
        return String.join(" ", kind.name(), key, otherKey, value, String.valueOf(number));
    }
}
