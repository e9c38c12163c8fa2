package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A three-way merge of JSON by field. The result has the order, spelling and whitespace of their value, except where
 * mine has changed the data. Not thread-safe.
 */
public final class JsonMerge {

    /** A piece of the merged text. */
    public sealed interface Piece {
        record Settled(String text) implements Piece {}

        /**
         * A field that both sides changed differently. Each version has the comma and the whitespace that it needs, and is
         * empty if that side lacks the field.
         *
         * @param both the elements of both sides, if both have only inserted into an array
         */
        record Conflict(String path, String base, String mine, String theirs, Optional<String> both) implements Piece {}
    }

    /** A part of a merged object or array. */
    private sealed interface Child {
        /** Whether the part can be empty, so that it must bring its own comma. */
        boolean mayVanish();
    }

    private record Inserted(ElementMerge.Rivals rivals) implements Child {
        @Override
        public boolean mayVanish() {
            return true;
        }
    }

    /** The three versions of one field or element. At least one is present. */
    private record Slot(String path, Optional<Setting> base, Optional<Setting> mine, Optional<Setting> theirs)
            implements Child {
        boolean isInBoth() {
            return mine.isPresent() && theirs.isPresent();
        }

        /** Whether one side lacks the field, and the other side's change contradicts that. */
        @Override
        public boolean mayVanish() {
            return !isInBoth() && base.isPresent() && !same(base, mine.or(() -> theirs));
        }

        boolean isRemoved() {
            return !isInBoth() && base.isPresent() && !mayVanish();
        }
    }

    private final List<Piece> pieces = new ArrayList<>();
    private final StringBuilder settled = new StringBuilder();

    private JsonMerge() {}

    /** Merges three objects or arrays; empty if a text is something else. Those on one line are formatted first. */
    public static Optional<List<Piece>> of(String base, String mine, String theirs) {
        boolean decodes = JsonEscapes.sharedBy(List.of(base, mine, theirs)).isPresent();
        Slot root = new Slot("", parse(base, decodes), parse(mine, decodes), parse(theirs, decodes));
        if (root.base().isEmpty() || !root.isInBoth()) {
            return Optional.empty();
        }
        Setting frame = root.theirs().orElseThrow();
        JsonMerge merge = new JsonMerge();
        merge.settled.append(frame.source(), 0, frame.from);
        merge.mergeValue(root);
        merge.settled.append(frame.source(), frame.to, frame.source().length());
        merge.flush();
        return Optional.of(List.copyOf(merge.pieces));
    }

    /** Whether the texts are JSON, and no field or array was changed by both sides. */
    public static boolean areDisjoint(String base, String mine, String theirs) {
        Slot root = new Slot("", JsonSettings.parse(base), JsonSettings.parse(mine), JsonSettings.parse(theirs));
        return root.base().isPresent() && root.isInBoth() && areDisjoint(root);
    }

    private static boolean areDisjoint(Slot slot) {
        if (slot.base().isEmpty()) {
            return !slot.isInBoth();
        }
        return same(slot.base(), slot.mine())
                || same(slot.base(), slot.theirs())
                || allFields(slot, JsonMerge::areDisjoint);
    }

    /** Returns a merged text in the layout of their value, or of mine if I have changed the layout. */
    public static String stored(String merged, String base, String mine, String theirs) {
        Optional<JsonLayout> myLayout = JsonLayout.of(mine);
        Optional<JsonLayout> theirLayout = JsonLayout.of(theirs);
        boolean isMyChange = myLayout.isPresent() != JsonLayout.of(base).isPresent();
        Optional<JsonLayout> layout = isMyChange ? myLayout : theirLayout;
        String spelled = JsonEscapes.sharedBy(List.of(base, mine, theirs))
                .map(escapes -> escapes.store(merged))
                .orElse(merged);
        return layout.map(line -> line.store(spelled)).orElse(spelled);
    }

    private static Optional<Setting> parse(String stored, boolean decodes) {
        String text = decodes ? JsonEscapes.readable(stored) : stored;
        return JsonSettings.parse(JsonLayout.of(text).map(JsonLayout::formatted).orElse(text));
    }

    private static boolean same(Optional<Setting> one, Optional<Setting> other) {
        return one.isPresent() && other.isPresent() && one.get().hasDataOf(other.get());
    }

    /** Merges a value that both sides have. */
    private void mergeValue(Slot slot) {
        Setting mine = slot.mine().orElseThrow();
        Setting theirs = slot.theirs().orElseThrow();
        if (slot.base().filter(theirs::hasSpellingOf).isPresent()) {
            settled.append(mine.spelling());
            return;
        }
        if (same(slot.base(), slot.mine()) || mine.hasDataOf(theirs)) {
            settled.append(theirs.spelling());
            return;
        }
        List<? extends Child> children = children(slot);
        if (!children.isEmpty()) {
            mergeChildren(slot.path(), children, theirs.children().isEmpty() ? mine : theirs);
        } else if (same(slot.base(), slot.theirs())) {
            settled.append(mine.spelling());
        } else if (allFields(slot, Slot::isRemoved)) {
            settled.append("{}");
        } else {
            conflict(slot, Setting::spelling, slot.base().flatMap(base -> withAllInsertions(base, mine, theirs)));
        }
    }

    private static Optional<String> withAllInsertions(Setting base, Setting mine, Setting theirs) {
        if (!Stream.of(base, mine, theirs).allMatch(Setting::isArray)) {
            return Optional.empty();
        }
        return Insertions.ofBoth(base.children(), mine.children(), theirs.children(), Setting::hasDataOf)
                .map(all ->
                        theirs.source().substring(theirs.from, theirs.children().getFirst().start)
                                + joined(all, comma(theirs))
                                + theirs.source().substring(theirs.children().getLast().to, theirs.to));
    }

    /** Whether all three versions are objects, and each of their fields passes the test. */
    private static boolean allFields(Slot slot, Predicate<Slot> test) {
        List<Setting> objects = Stream.of(slot.base(), slot.mine(), slot.theirs())
                .flatMap(Optional::stream)
                .filter(Setting::isObject)
                .toList();
        return objects.size() == 3
                && fields("", objects.get(0), objects.get(1), objects.get(2)).stream()
                        .allMatch(test);
    }

    /** Returns the children of the result in their order, or none if the value can only be merged as a whole. */
    private static List<? extends Child> children(Slot slot) {
        Setting mine = slot.mine().orElseThrow();
        Setting theirs = slot.theirs().orElseThrow();
        Optional<Setting> base = slot.base().filter(mine::isContainerLike).filter(theirs::isContainerLike);
        if (base.isEmpty()) {
            return List.of();
        }
        List<? extends Child> kept = mine.isObject()
                ? fields(slot.path(), base.get(), mine, theirs).stream()
                        .filter(field -> !field.isRemoved())
                        .toList()
                : elements(slot.path(), base.get(), mine, theirs);
        // Without a child that stays, the commas would depend on how several conflicts are resolved.
        return kept.size() > 1 && kept.stream().allMatch(Child::mayVanish) ? List.of() : kept;
    }

    private static List<Slot> fields(String path, Setting base, Setting mine, Setting theirs) {
        int[] theirsInBase = theirs.placesIn(base);
        int[] theirsInMine = theirs.placesIn(mine);
        int[] mineInBase = mine.placesIn(base);
        int[] mineInTheirs = mine.placesIn(theirs);
        // A field that only I have follows the field that precedes it in mine; -1 stands for the start.
        Map<Integer, List<Slot>> following = new HashMap<>();
        int previous = -1;
        for (int i = 0; i < mineInTheirs.length; i++) {
            if (mineInTheirs[i] >= 0) {
                previous = mineInTheirs[i];
                continue;
            }
            following
                    .computeIfAbsent(previous, _ -> new ArrayList<>())
                    .add(new Slot(
                            FieldPath.of(path, mine, i), child(base, mineInBase[i]), child(mine, i), Optional.empty()));
        }
        List<Slot> slots = new ArrayList<>(following.getOrDefault(-1, List.of()));
        for (int i = 0; i < theirsInBase.length; i++) {
            slots.add(new Slot(
                    FieldPath.of(path, theirs, i),
                    child(base, theirsInBase[i]),
                    child(mine, theirsInMine[i]),
                    child(theirs, i)));
            slots.addAll(following.getOrDefault(i, List.of()));
        }
        return slots;
    }

    private static List<Child> elements(String path, Setting base, Setting mine, Setting theirs) {
        return ElementMerge.of(base.children(), mine.children(), theirs.children()).orElse(List.of()).stream()
                .<Child>map(step -> switch (step) {
                    case ElementMerge.Rivals rivals -> new Inserted(rivals);
                    case ElementMerge.Element at ->
                        new Slot(
                                FieldPath.of(path, base, at.theirs() < 0 ? at.mine() : at.theirs()),
                                child(base, at.base()),
                                child(mine, at.mine()),
                                child(theirs, at.theirs()));
                })
                .toList();
    }

    private static Optional<Setting> child(Setting container, int index) {
        return index >= 0 && index < container.children().size()
                ? Optional.of(container.children().get(index))
                : Optional.empty();
    }

    /** Writes the children with the whitespace of {@code frame}, which must have a child. */
    private void mergeChildren(String path, List<? extends Child> children, Setting frame) {
        String comma = comma(frame);
        settled.append(frame.source(), frame.from, frame.children().getFirst().start);
        boolean hasPrevious = false;
        for (Child child : children) {
            // A conflict has its comma before it if a child that stays precedes it, and otherwise after it.
            String before = hasPrevious ? comma : "";
            String after = hasPrevious || children.size() == 1 ? "" : comma;
            switch (child) {
                case Inserted(ElementMerge.Rivals rivals) -> {
                    String mine = joined(rivals.mine(), comma);
                    String theirs = joined(rivals.theirs(), comma);
                    Optional<String> both = Optional.of(before + mine + comma + theirs + after);
                    flush();
                    pieces.add(new Piece.Conflict(path, "", before + mine + after, before + theirs + after, both));
                }
                case Slot slot
                when slot.mayVanish() ->
                    conflict(
                            slot,
                            field -> before + field.source().substring(field.start, field.to) + after,
                            Optional.empty());
                case Slot slot -> {
                    Setting field = slot.theirs().or(slot::mine).orElseThrow();
                    settled.append(before).append(field.source(), field.start, field.from);
                    hasPrevious = true;
                    if (slot.isInBoth()) {
                        mergeValue(slot);
                    } else {
                        settled.append(field.spelling());
                    }
                }
            }
        }
        settled.append(frame.source(), frame.children().getLast().to, frame.to);
    }

    /** The separator of a container that has a child, with its whitespace. */
    private static String comma(Setting frame) {
        List<Setting> own = frame.children();
        return own.size() > 1
                ? frame.source().substring(own.getFirst().to, own.get(1).start)
                : "," + frame.source().substring(frame.from + 1, own.getFirst().start);
    }

    private static String joined(List<Setting> elements, String comma) {
        return elements.stream().map(Setting::spelling).collect(Collectors.joining(comma));
    }

    private void conflict(Slot slot, Function<Setting, String> text, Optional<String> both) {
        flush();
        pieces.add(new Piece.Conflict(
                slot.path(),
                slot.base().map(text).orElse(""),
                slot.mine().map(text).orElse(""),
                slot.theirs().map(text).orElse(""),
                both));
    }

    private void flush() {
        if (!settled.isEmpty()) {
            pieces.add(new Piece.Settled(settled.toString()));
            settled.setLength(0);
        }
    }
}
