package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueLines.Hunk;
import io.e3fx.app.format.YamlOutline;
import io.e3fx.app.format.YamlOutline.Place;
import io.e3fx.app.format.YamlOutline.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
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

    /** Whether a merged text has a key twice, or an edit in the wrong place, as when the diff confuses equal lines. */
    boolean isWrong(String merged) {
        YamlOutline result = YamlOutline.of(merged);
        for (Place place : base.places()) {
            Optional<String> my = mine.dataAt(place);
            Optional<String> their = theirs.dataAt(place);
            if (my.isEmpty() || their.isEmpty() || isChangedDifferently(place)) {
                continue;
            }
            if (!result.dataAt(place).equals(my.equals(base.dataAt(place)) ? their : my)) {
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
