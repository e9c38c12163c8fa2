package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds anchor lines for aligning two long values: lines that occur exactly once in each value, as in patience diff.
 */
final class Anchors {

    private static final int NONE = -1;
    private static final int SEVERAL = -2;

    private Anchors() {}

    /** Returns the longest common subsequence of the lines that are unique on both sides, as ascending index pairs. */
    static List<int[]> between(List<String> before, List<String> after) {
        Map<String, Integer> oldIndexes = indexes(before);
        Map<String, Integer> newIndexes = indexes(after);
        List<int[]> pairs = new ArrayList<>();
        for (int index = 0; index < before.size(); index++) {
            String line = before.get(index);
            int other = newIndexes.getOrDefault(line, NONE);
            if (other >= 0 && oldIndexes.getOrDefault(line, NONE) == index) {
                pairs.add(new int[] {index, other});
            }
        }
        return longestIncreasing(pairs);
    }

    /** Returns the fewest indexes without which the places ascend. Negative places are ignored. */
    static BitSet moved(int[] places) {
        BitSet moved = new BitSet();
        List<int[]> pairs = new ArrayList<>();
        for (int i = 0; i < places.length; i++) {
            if (places[i] >= 0) {
                moved.set(i);
                pairs.add(new int[] {i, places[i]});
            }
        }
        longestIncreasing(pairs).forEach(pair -> moved.clear(pair[0]));
        return moved;
    }

    private static Map<String, Integer> indexes(List<String> lines) {
        Map<String, Integer> indexes = new HashMap<>();
        for (int index = 0; index < lines.size(); index++) {
            indexes.merge(lines.get(index), index, (_, _) -> SEVERAL);
        }
        return indexes;
    }

    /**
     * Returns the longest subsequence of the pairs that is ascending by second element. The pairs are already ascending
     * by first element.
     */
    private static List<int[]> longestIncreasing(List<int[]> pairs) {
        int[] ends = new int[pairs.size()];
        int[] previous = new int[pairs.size()];
        int length = 0;
        for (int number = 0; number < pairs.size(); number++) {
            int low = 0;
            int high = length;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (pairs.get(ends[middle])[1] < pairs.get(number)[1]) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            previous[number] = low > 0 ? ends[low - 1] : NONE;
            ends[low] = number;
            length = Math.max(length, low + 1);
        }
        int[][] longest = new int[length][];
        int number = length > 0 ? ends[length - 1] : NONE;
        for (int index = length - 1; index >= 0; index--) {
            longest[index] = pairs.get(number);
            number = previous[number];
        }
        return Arrays.asList(longest);
    }
}
