package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
         * @param both the elements of both sides, if both have appended to an array
         */
        record Conflict(String path, String base, String mine, String theirs, Optional<String> both) implements Piece {}
    }

    /** The three versions of one field or element. At least one is present. */
    private record Slot(String path, Optional<JsonNode> base, Optional<JsonNode> mine, Optional<JsonNode> theirs) {
        boolean isInBoth() {
            return mine.isPresent() && theirs.isPresent();
        }

        /** Whether one side lacks the field, and the other side's change contradicts that. */
        boolean mayVanish() {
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
        Slot root = new Slot("", parse(base), parse(mine), parse(theirs));
        if (root.base().isEmpty() || !root.isInBoth()) {
            return Optional.empty();
        }
        JsonNode frame = root.theirs().orElseThrow();
        JsonMerge merge = new JsonMerge();
        merge.settled.append(frame.source(), 0, frame.from);
        merge.mergeValue(root);
        merge.settled.append(frame.source(), frame.to, frame.source().length());
        merge.flush();
        return Optional.of(List.copyOf(merge.pieces));
    }

    /** Returns a merged text in the layout of their value, or of mine if I have changed the layout. */
    public static String stored(String merged, String base, String mine, String theirs) {
        Optional<JsonLayout> myLayout = JsonLayout.of(mine);
        Optional<JsonLayout> theirLayout = JsonLayout.of(theirs);
        boolean isMyChange = myLayout.isPresent() != JsonLayout.of(base).isPresent();
        Optional<JsonLayout> layout = isMyChange ? myLayout : theirLayout;
        return layout.map(line -> line.store(merged)).orElse(merged);
    }

    private static Optional<JsonNode> parse(String text) {
        return JsonNode.parse(JsonLayout.of(text).map(JsonLayout::formatted).orElse(text));
    }

    private static boolean same(Optional<JsonNode> one, Optional<JsonNode> other) {
        return one.isPresent() && other.isPresent() && one.get().hasDataOf(other.get());
    }

    /** Merges a value that both sides have. */
    private void mergeValue(Slot slot) {
        JsonNode mine = slot.mine().orElseThrow();
        JsonNode theirs = slot.theirs().orElseThrow();
        if (slot.base().filter(theirs::hasSpellingOf).isPresent()) {
            settled.append(mine.spelling());
            return;
        }
        if (same(slot.base(), slot.mine()) || mine.hasDataOf(theirs)) {
            settled.append(theirs.spelling());
            return;
        }
        Optional<ElementMerge> array = slot.base()
                .filter(base -> base.isArray() && mine.isArray() && theirs.isArray())
                .flatMap(base -> ElementMerge.of(base.children(), mine.children(), theirs.children()));
        List<Slot> children = children(slot, array);
        Optional<ElementMerge> tails = array.filter(merge -> !merge.myTail().isEmpty());
        boolean canSplit = tails.isEmpty()
                ? !children.isEmpty()
                : tails.get().elements().isEmpty() || !children.stream().allMatch(Slot::mayVanish);
        if (canSplit) {
            mergeChildren(slot.path(), children, tails, theirs.children().isEmpty() ? mine : theirs);
        } else if (same(slot.base(), slot.theirs())) {
            settled.append(mine.spelling());
        } else if (areAllRemoved(slot)) {
            settled.append("{}");
        } else {
            conflict(slot, JsonNode::spelling);
        }
    }

    /** Whether the two sides together have removed all fields of an object. */
    private static boolean areAllRemoved(Slot slot) {
        List<JsonNode> objects = Stream.of(slot.base(), slot.mine(), slot.theirs())
                .flatMap(Optional::stream)
                .filter(JsonNode::isObject)
                .toList();
        return objects.size() == 3
                && fields("", objects.get(0), objects.get(1), objects.get(2)).stream()
                        .allMatch(Slot::isRemoved);
    }

    /** Returns the children of the result in their order, or none if the value can only be merged as a whole. */
    private static List<Slot> children(Slot slot, Optional<ElementMerge> array) {
        JsonNode mine = slot.mine().orElseThrow();
        JsonNode theirs = slot.theirs().orElseThrow();
        Optional<JsonNode> base = slot.base().filter(mine::isContainerLike).filter(theirs::isContainerLike);
        if (base.isEmpty()) {
            return List.of();
        }
        List<Slot> all = mine.isObject()
                ? fields(slot.path(), base.get(), mine, theirs)
                : array.map(merge -> elements(slot.path(), merge, base.get(), mine, theirs))
                        .orElse(List.of());
        List<Slot> kept = all.stream().filter(child -> !child.isRemoved()).toList();
        // Without a child that stays, the commas would depend on how several conflicts are resolved.
        return kept.size() > 1 && kept.stream().allMatch(Slot::mayVanish) ? List.of() : kept;
    }

    private static List<Slot> fields(String path, JsonNode base, JsonNode mine, JsonNode theirs) {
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

    private static List<Slot> elements(String path, ElementMerge merge, JsonNode base, JsonNode mine, JsonNode theirs) {
        return merge.elements().stream()
                .map(at -> new Slot(
                        FieldPath.of(path, base, at.theirs() < 0 ? at.mine() : at.theirs()),
                        child(base, at.base()),
                        child(mine, at.mine()),
                        child(theirs, at.theirs())))
                .toList();
    }

    private static Optional<JsonNode> child(JsonNode container, int index) {
        return index >= 0 && index < container.children().size()
                ? Optional.of(container.children().get(index))
                : Optional.empty();
    }

    /** Writes the children with the whitespace of {@code frame}, which must have a child. */
    private void mergeChildren(String path, List<Slot> children, Optional<ElementMerge> tails, JsonNode frame) {
        String text = frame.source();
        List<JsonNode> own = frame.children();
        String opening = text.substring(frame.from + 1, own.getFirst().start);
        String comma = own.size() > 1 ? text.substring(own.getFirst().to, own.get(1).start) : "," + opening;
        settled.append(text, frame.from, own.getFirst().start);
        boolean hasPrevious = false;
        for (Slot slot : children) {
            if (slot.mayVanish()) {
                // The comma goes with the field: before it if a field that stays precedes it, and otherwise after it.
                String before = hasPrevious ? comma : "";
                String after = hasPrevious || children.size() == 1 ? "" : comma;
                conflict(slot, field -> before + field.source().substring(field.start, field.to) + after);
                continue;
            }
            JsonNode field = slot.theirs().or(slot::mine).orElseThrow();
            settled.append(hasPrevious ? comma : "").append(field.source(), field.start, field.from);
            hasPrevious = true;
            if (slot.isInBoth()) {
                mergeValue(slot);
            } else {
                settled.append(field.spelling());
            }
        }
        if (tails.isPresent()) {
            String lead = hasPrevious ? comma : "";
            String mine = tails.get().myTail().stream().map(JsonNode::spelling).collect(Collectors.joining(comma));
            String theirs =
                    tails.get().theirTail().stream().map(JsonNode::spelling).collect(Collectors.joining(comma));
            flush();
            pieces.add(new Piece.Conflict(
                    path, "", lead + mine, lead + theirs, Optional.of(lead + mine + comma + theirs)));
        }
        settled.append(text, own.getLast().to, frame.to);
    }

    private void conflict(Slot slot, Function<JsonNode, String> text) {
        flush();
        pieces.add(new Piece.Conflict(
                slot.path(),
                slot.base().map(text).orElse(""),
                slot.mine().map(text).orElse(""),
                slot.theirs().map(text).orElse(""),
                Optional.empty()));
    }

    private void flush() {
        if (!settled.isEmpty()) {
            pieces.add(new Piece.Settled(settled.toString()));
            settled.setLength(0);
        }
    }
}
