package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The elements of a merged array, in order. */
record ElementMerge(List<Element> elements, List<JsonNode> myTail, List<JsonNode> theirTail) {

    /** An element's index in each version, or -1. */
    record Element(int base, int mine, int theirs) {}

    /** Empty if the result would be a guess. The tails are empty unless both sides have appended. */
    static Optional<ElementMerge> of(List<JsonNode> base, List<JsonNode> myElements, List<JsonNode> theirElements) {
        Side mine = new Side(base, myElements);
        Side theirs = new Side(base, theirElements);
        boolean hasTwins = hasTwins(base) || hasTwins(myElements) || hasTwins(theirElements);
        boolean mayConfuseTwins = hasTwins && (mine.hasShifted() || theirs.hasShifted());
        boolean haveAddedSame = Arrays.stream(new ElementPairing(mine.added(), theirs.added()).newPlaces())
                        .anyMatch(place -> place >= 0)
                && mine.added().stream().anyMatch(node -> !node.children().isEmpty());
        boolean isOrderDisputed = mine.isReordered() && theirs.isReordered();
        if (mayConfuseTwins || haveAddedSame || isOrderDisputed) {
            return Optional.empty();
        }
        if (mine.hasAddedEqual(theirs) || mine.obscuresChangeOf(theirs, base) || theirs.obscuresChangeOf(mine, base)) {
            return Optional.empty();
        }
        boolean haveBothAppended = mine.tailStart() < myElements.size() && theirs.tailStart() < theirElements.size();
        if (haveBothAppended && !(mine.isCertain && theirs.isCertain)) {
            // A tail may be an edited element, which choosing the other tail would drop.
            return Optional.empty();
        }
        int myEnd = haveBothAppended ? mine.tailStart() : myElements.size();
        int theirEnd = haveBothAppended ? theirs.tailStart() : theirElements.size();
        List<Element> myOrder = IntStream.range(0, myEnd)
                .mapToObj(i -> new Element(mine.oldPlaces[i], i, theirs.placeOf(mine.oldPlaces[i])))
                .toList();
        List<Element> theirOrder = IntStream.range(0, theirEnd)
                .mapToObj(i -> new Element(theirs.oldPlaces[i], mine.placeOf(theirs.oldPlaces[i]), i))
                .toList();
        double[] myPositions = mine.positionsInBase();
        double[] theirPositions = theirs.positionsInBase();
        Comparator<Element> byPosition =
                Comparator.comparingDouble(at -> at.mine() >= 0 ? myPositions[at.mine()] : theirPositions[at.theirs()]);
        return Optional.of(new ElementMerge(
                mine.isReordered()
                        ? interleave(myOrder, theirOrder, byPosition)
                        : interleave(theirOrder, myOrder, byPosition),
                myElements.subList(myEnd, myElements.size()),
                theirElements.subList(theirEnd, theirElements.size())));
    }

    private static boolean hasTwins(List<JsonNode> nodes) {
        return nodes.stream().map(JsonNode::dataHash).distinct().count() < nodes.size();
    }

    /** An element that only the other side has stays before the shared element that follows it there. */
    private static List<Element> interleave(List<Element> leading, List<Element> other, Comparator<Element> order) {
        Map<Element, List<Element>> preceding = new HashMap<>();
        int from = 0;
        for (int i = 0; i < other.size(); i++) {
            if (other.get(i).mine() >= 0 && other.get(i).theirs() >= 0) {
                preceding.put(other.get(i), other.subList(from, i));
                from = i + 1;
            }
        }
        List<Element> all = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < leading.size(); i++) {
            List<Element> others = preceding.get(leading.get(i));
            if (others != null) {
                all.addAll(zip(leading.subList(start, i), others, order));
                all.add(leading.get(i));
                start = i + 1;
            }
        }
        all.addAll(zip(leading.subList(start, leading.size()), other.subList(from, other.size()), order));
        return all;
    }

    /** Joins two runs, each of which keeps its own order. */
    private static List<Element> zip(List<Element> leading, List<Element> other, Comparator<Element> order) {
        List<Element> all = new ArrayList<>();
        int next = 0;
        for (Element element : leading) {
            while (next < other.size() && order.compare(other.get(next), element) < 0) {
                all.add(other.get(next++));
            }
            all.add(element);
        }
        all.addAll(other.subList(next, other.size()));
        return all;
    }

    private static final class Side {
        private final List<JsonNode> nodes;
        private final int[] oldPlaces;
        private final int[] newPlaces;
        private final boolean isCertain;

        Side(List<JsonNode> base, List<JsonNode> nodes) {
            ElementPairing pairing = new ElementPairing(base, nodes);
            this.nodes = nodes;
            oldPlaces = pairing.oldPlaces();
            newPlaces = pairing.newPlaces();
            isCertain = pairing.isCertain();
        }

        int placeOf(int baseIndex) {
            return baseIndex < 0 ? -1 : newPlaces[baseIndex];
        }

        /** Each element's old index. Unpaired elements are spread evenly between their paired neighbours. */
        double[] positionsInBase() {
            double[] positions = new double[nodes.size() + 1];
            int previous = -1;
            for (int i = 0; i < positions.length; i++) {
                int high = i < nodes.size() ? oldPlaces[i] : newPlaces.length;
                if (high < 0) {
                    continue;
                }
                double low = previous < 0 ? -1 : positions[previous];
                for (int step = 1; previous + step <= i; step++) {
                    positions[previous + step] = low + (high - low) * step / (i - previous);
                }
                previous = i;
            }
            return positions;
        }

        boolean hasShifted() {
            return nodes.size() < newPlaces.length
                    || IntStream.range(0, newPlaces.length).anyMatch(i -> newPlaces[i] >= 0 && newPlaces[i] != i);
        }

        boolean isReordered() {
            return !Anchors.moved(oldPlaces).isEmpty();
        }

        List<JsonNode> added() {
            return IntStream.range(0, nodes.size())
                    .filter(i -> oldPlaces[i] < 0)
                    .mapToObj(nodes::get)
                    .toList();
        }

        boolean hasAddedEqual(Side other) {
            Set<Long> hashes = added().stream().map(JsonNode::dataHash).collect(Collectors.toSet());
            return other.added().stream().map(JsonNode::dataHash).anyMatch(hashes::contains);
        }

        /** Whether the other side has changed or removed an element that cannot be traced on this side. */
        boolean obscuresChangeOf(Side other, List<JsonNode> base) {
            return !isCertain
                    && IntStream.range(0, base.size())
                            .filter(i -> newPlaces[i] < 0)
                            .anyMatch(i ->
                                    other.placeOf(i) < 0 || !base.get(i).hasDataOf(other.nodes.get(other.placeOf(i))));
        }

        int tailStart() {
            int start = nodes.size();
            while (start > 0 && oldPlaces[start - 1] < 0) {
                start--;
            }
            return start;
        }
    }
}
