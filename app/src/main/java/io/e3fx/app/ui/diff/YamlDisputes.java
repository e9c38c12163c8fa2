package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueLines.Hunk;
import io.e3fx.app.format.YamlOutline;
import io.e3fx.app.format.YamlOutline.Place;
import io.e3fx.app.format.YamlOutline.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the changes to YAML that contradict each other although they are on different lines. Immutable. */
record YamlDisputes(YamlOutline base, YamlOutline mine, YamlOutline theirs) {

    /** The base lines {@code [from, to)}, which must all come from one side. */
    record Dispute(int from, int to, String path, boolean isList) {}

    /** The lists that the sides changed differently and the keys that both added, by their first line. */
    List<Dispute> find(List<Hunk> myHunks, List<Hunk> theirHunks) {
        List<Place> places = new ArrayList<>();
        base.places().stream().filter(this::isDisputedList).forEach(places::add);
        mine.places().stream()
                .filter(place -> base.at(place).isEmpty() && theirs.at(place).isPresent())
                .forEach(places::add);
        List<Dispute> disputes = new ArrayList<>();
        for (Place place : places) {
            IntSummaryStatistics lines = new IntSummaryStatistics();
            base.at(place).ifPresent(value -> addBaseLines(value, List.of(), lines));
            mine.at(place).ifPresent(value -> addBaseLines(value, myHunks, lines));
            theirs.at(place).ifPresent(value -> addBaseLines(value, theirHunks, lines));
            disputes.add(new Dispute(
                    lines.getMin(),
                    lines.getMax(),
                    String.join(".", place.keys()),
                    base.at(place).isPresent()));
        }
        disputes.sort(Comparator.comparingInt(Dispute::from));
        return disputes;
    }

    /**
     * Whether a merge has a key twice, or an edit in the wrong place, as when the diff confuses equal lines.
     *
     * @param withMine the result if my side wins every conflict
     * @param withTheirs the result if their side wins every conflict
     */
    boolean isWrong(String withMine, String withTheirs) {
        YamlOutline myResult = YamlOutline.of(withMine);
        YamlOutline theirResult = withTheirs.equals(withMine) ? myResult : YamlOutline.of(withTheirs);
        return isWrong(myResult, mine, theirs) || isWrong(theirResult, theirs, mine);
    }

    private boolean isWrong(YamlOutline result, YamlOutline winner, YamlOutline loser) {
        Set<Place> places = new HashSet<>(result.places());
        places.addAll(winner.places());
        for (Place place : places) {
            // If one side has renamed the mapping, the other side's edit rightly moves with it.
            if (!mine.canHold(place) || !theirs.canHold(place) || isChangedDifferently(place)) {
                continue;
            }
            Optional<String> actual = result.dataAt(place);
            Optional<String> wanted = winner.dataAt(place);
            boolean isLosersEdit = wanted.equals(base.dataAt(place)) && actual.equals(loser.dataAt(place));
            if (!actual.equals(wanted) && !isLosersEdit) {
                return true;
            }
        }
        return result.duplicateKeys() > mine.duplicateKeys() + theirs.duplicateKeys();
    }

    private boolean isDisputedList(Place place) {
        return isChangedDifferently(place)
                && Stream.of(base, mine, theirs)
                        .flatMap(side -> side.at(place).stream())
                        .anyMatch(Value::isList);
    }

    private boolean isChangedDifferently(Place place) {
        return Stream.of(base, mine, theirs)
                        .map(side -> side.dataAt(place))
                        .distinct()
                        .count()
                == 3;
    }

    /** Adds the bounds of the base lines that the value's first and last line stand for. */
    private static void addBaseLines(Value value, List<Hunk> hunks, IntSummaryStatistics bounds) {
        for (Hunk origin : List.of(origin(value.from(), hunks), origin(value.to() - 1, hunks))) {
            bounds.accept(origin.from());
            bounds.accept(origin.to());
        }
    }

    private static Hunk origin(int line, List<Hunk> hunks) {
        int shift = 0;
        for (Hunk hunk : hunks) {
            if (line < hunk.newFrom()) {
                break;
            }
            if (line < hunk.newTo()) {
                return hunk;
            }
            shift = hunk.to() - hunk.newTo();
        }
        return new Hunk(line + shift, line + shift + 1, line, line + 1);
    }
}
