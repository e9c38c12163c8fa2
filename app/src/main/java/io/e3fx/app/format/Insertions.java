package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Combines two versions of a list into which both sides have only inserted. Stateless. */
public final class Insertions {

    private Insertions() {}

    /** Combines texts by line; empty if a side has changed or removed a line. */
    public static Optional<String> ofBoth(String base, String mine, String theirs) {
        String lineBreak = theirs.contains("\r\n") ? "\r\n" : "\n";
        return ofBoth(
                        base.lines().toList(),
                        mine.lines().toList(),
                        theirs.lines().toList(),
                        String::equals)
                .map(lines -> String.join(lineBreak, lines) + (theirs.endsWith("\n") ? lineBreak : ""));
    }

    /** At each place, all of my elements precede theirs. Empty if a side has done more than insert. */
    static <T> Optional<List<T>> ofBoth(List<T> base, List<T> mine, List<T> theirs, BiPredicate<T, T> same) {
        List<List<T>> myRuns = runs(base, mine, same);
        List<List<T>> theirRuns = runs(base, theirs, same);
        if (myRuns.size() <= base.size() || theirRuns.size() <= base.size()) {
            return Optional.empty();
        }
        List<T> all = new ArrayList<>();
        for (int place = 0; place <= base.size(); place++) {
            List<T> myRun = myRuns.get(place);
            List<T> theirRun = theirRuns.get(place);
            if (myRun.size() != theirRun.size() || commonStart(myRun, theirRun, same) < myRun.size()) {
                all.addAll(myRun);
            }
            all.addAll(theirRun);
            if (place < base.size()) {
                all.add(base.get(place));
            }
        }
        return Optional.of(all);
    }

    /** The runs before, between and after the base's elements. There are fewer if the side lacks one of those. */
    private static <T> List<List<T>> runs(List<T> base, List<T> side, BiPredicate<T, T> same) {
        // Matching from both ends keeps an insertion whole even if it repeats elements of the base.
        int head = commonStart(base, side, same);
        List<List<T>> runs = new ArrayList<>();
        int next = base.size() - 1;
        int end = side.size();
        for (int i = side.size() - 1; i >= 0 && next >= 0; i--) {
            boolean isMatch = next < head ? i == next : i >= head && same.test(base.get(next), side.get(i));
            if (isMatch) {
                runs.add(side.subList(i + 1, end));
                end = i;
                next--;
            }
        }
        runs.add(side.subList(0, end));
        return runs.reversed();
    }

    private static <T> int commonStart(List<T> one, List<T> other, BiPredicate<T, T> same) {
        int length = 0;
        while (length < Math.min(one.size(), other.size()) && same.test(one.get(length), other.get(length))) {
            length++;
        }
        return length;
    }
}
