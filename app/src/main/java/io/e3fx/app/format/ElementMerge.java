package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Merges an array of objects by element. Stateless. */
final class ElementMerge {

    sealed interface Step {}

    /** An element's index in each version, or -1. */
    record Element(int base, int mine, int theirs) implements Step {}

    /** The elements that the two sides have inserted at one place. */
    record Rivals(List<Setting> mine, List<Setting> theirs) implements Step {}

    private ElementMerge() {}

    /** Returns the merged array in order; empty if that would be a guess. */
    static Optional<List<Step>> of(List<Setting> base, List<Setting> myElements, List<Setting> theirElements) {
        // Only an object has an identity. What another element means depends on its position and its neighbours.
        if (!Stream.of(base, myElements, theirElements).flatMap(List::stream).allMatch(Setting::isObject)) {
            return Optional.empty();
        }
        Side mine = new Side(base, myElements);
        Side theirs = new Side(base, theirElements);
        boolean hasTwins = hasTwins(base) || hasTwins(myElements) || hasTwins(theirElements);
        boolean mayConfuseTwins = hasTwins && (mine.hasShifted() || theirs.hasShifted());
        boolean haveAddedSame = Arrays.stream(new ElementPairing(mine.added(), theirs.added()).newPlaces())
                        .anyMatch(place -> place >= 0)
                && mine.added().stream().anyMatch(node -> !node.children().isEmpty());
        boolean isOrderDisputed = mine.disputesOrderOf(theirs) || theirs.disputesOrderOf(mine);
        if (mayConfuseTwins || haveAddedSame || isOrderDisputed) {
            return Optional.empty();
        }
        if (mine.hasAddedEqual(theirs) || mine.obscuresChangeOf(theirs, base) || theirs.obscuresChangeOf(mine, base)) {
            return Optional.empty();
        }
        return inOrder(base, mine, theirs);
    }

    private static Optional<List<Step>> inOrder(List<Setting> base, Side mine, Side theirs) {
        Map<Integer, List<Integer>> myRuns = mine.runsMissingFrom(theirs, base);
        Map<Integer, List<Integer>> theirRuns = theirs.runsMissingFrom(mine, base);
        List<Step> steps = new ArrayList<>();
        for (int shared : (mine.isReordered() ? myRuns : theirRuns).keySet()) {
            List<Integer> myRun = myRuns.getOrDefault(shared, List.of());
            List<Integer> theirRun = theirRuns.getOrDefault(shared, List.of());
            if (myRun.isEmpty() || theirRun.isEmpty()) {
                myRun.forEach(i -> steps.add(new Element(mine.oldPlaces[i], i, -1)));
                theirRun.forEach(i -> steps.add(new Element(theirs.oldPlaces[i], -1, i)));
            } else if (mine.hasInserted(myRun) && theirs.hasInserted(theirRun)) {
                steps.add(new Rivals(
                        myRun.stream().map(mine.nodes::get).toList(),
                        theirRun.stream().map(theirs.nodes::get).toList()));
            } else {
                return Optional.empty();
            }
            if (shared < base.size()) {
                steps.add(new Element(shared, mine.placeOf(shared), theirs.placeOf(shared)));
            }
        }
        return Optional.of(steps);
    }

    private static boolean hasTwins(List<Setting> nodes) {
        return nodes.stream().map(Setting::dataHash).distinct().count() < nodes.size();
    }

    private static final class Side {
        private final List<Setting> nodes;
        private final int[] oldPlaces;
        private final int[] newPlaces;
        private final boolean isCertain;

        Side(List<Setting> base, List<Setting> nodes) {
            ElementPairing pairing = new ElementPairing(base, nodes);
            this.nodes = nodes;
            oldPlaces = pairing.oldPlaces();
            newPlaces = pairing.newPlaces();
            isCertain = pairing.isCertain();
        }

        int placeOf(int baseIndex) {
            return baseIndex < 0 ? -1 : newPlaces[baseIndex];
        }

        /**
         * The indexes of the new or edited elements that the other side lacks, in order. Each run is stored under the
         * base index of the shared element that follows it, and the last run under the size of the base.
         */
        Map<Integer, List<Integer>> runsMissingFrom(Side other, List<Setting> base) {
            Map<Integer, List<Integer>> runs = new LinkedHashMap<>();
            List<Integer> run = new ArrayList<>();
            for (int i = 0; i < nodes.size(); i++) {
                int old = oldPlaces[i];
                if (other.placeOf(old) >= 0) {
                    runs.put(old, List.copyOf(run));
                    run.clear();
                } else if (old < 0 || !base.get(old).hasDataOf(nodes.get(i))) {
                    run.add(i);
                }
            }
            runs.put(base.size(), run);
            return runs;
        }

        /** False if the run may hold an edited element, which choosing the other side's run would drop. */
        boolean hasInserted(List<Integer> run) {
            return isCertain && run.stream().allMatch(i -> oldPlaces[i] < 0);
        }

        /** A new order has no certain place for what the other side has moved or added. */
        boolean disputesOrderOf(Side other) {
            return isReordered() && (other.isReordered() || !other.added().isEmpty());
        }

        boolean hasShifted() {
            return nodes.size() < newPlaces.length
                    || IntStream.range(0, newPlaces.length).anyMatch(i -> newPlaces[i] >= 0 && newPlaces[i] != i);
        }

        boolean isReordered() {
            return !Anchors.moved(oldPlaces).isEmpty();
        }

        List<Setting> added() {
            return IntStream.range(0, nodes.size())
                    .filter(i -> oldPlaces[i] < 0)
                    .mapToObj(nodes::get)
                    .toList();
        }

        boolean hasAddedEqual(Side other) {
            Set<Long> hashes = added().stream().map(Setting::dataHash).collect(Collectors.toSet());
            return other.added().stream().map(Setting::dataHash).anyMatch(hashes::contains);
        }

        /** Whether the other side has changed or removed an element that cannot be traced on this side. */
        boolean obscuresChangeOf(Side other, List<Setting> base) {
            return !isCertain
                    && IntStream.range(0, base.size())
                            .filter(i -> newPlaces[i] < 0)
                            .anyMatch(i ->
                                    other.placeOf(i) < 0 || !base.get(i).hasDataOf(other.nodes.get(other.placeOf(i))));
        }
    }
}
