package io.e3fx.app.ui.diff;

import io.e3fx.app.ui.diff.MergeText.Resolution;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The saved state of a merge, from which it can be resumed. Immutable.
 *
 * @param text the whole value as merged so far
 * @param ranges the range of each conflict in the text, in order
 * @param isByField whether the conflicts are fields of JSON. Before draft format 3, they were always lines
 */
public record MergeProgress(String text, List<ConflictRange> ranges, boolean isByField) {

    /**
     * The range of a conflict and its resolution.
     *
     * @param resolution absent while the conflict is unresolved
     */
    public record ConflictRange(int from, int to, Optional<Resolution> resolution) {}

    public MergeProgress {
        ranges = List.copyOf(ranges);
        int previousEnd = 0;
        for (ConflictRange place : ranges) {
            if (place.from() < previousEnd || place.to() < place.from() || place.to() > text.length()) {
                throw new IllegalArgumentException("not in the text: " + place);
            }
            previousEnd = place.to();
        }
    }

    static MergeProgress of(MergeText merge, boolean isByField) {
        return new MergeProgress(
                merge.text(),
                merge.ranges().stream()
                        .map(place -> new ConflictRange(place.from(), place.to(), place.resolution()))
                        .toList(),
                isByField);
    }

    /**
     * Parses the output of {@link #encodeRanges()}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static MergeProgress parse(String text, String conflicts, boolean isByField) {
        List<ConflictRange> ranges = conflicts.isEmpty()
                ? List.of()
                : Arrays.stream(conflicts.split(" ", -1))
                        .map(MergeProgress::parseRange)
                        .toList();
        return new MergeProgress(text, ranges, isByField);
    }

    private static ConflictRange parseRange(String written) {
        String[] parts = written.split("-", -1);
        if (parts.length < 2 || parts.length > 3) {
            throw new IllegalArgumentException("not a conflict: " + written);
        }
        return new ConflictRange(
                Integer.parseInt(parts[0]),
                Integer.parseInt(parts[1]),
                parts.length == 2 ? Optional.empty() : Optional.of(Resolution.valueOf(parts[2])));
    }

    /** The texts before, between and after the conflicts. */
    List<String> settledTexts() {
        List<String> texts = new ArrayList<>();
        int from = 0;
        for (ConflictRange place : ranges) {
            texts.add(text.substring(from, place.from()));
            from = place.to();
        }
        texts.add(text.substring(from));
        return texts;
    }

    /** Serializes the start, end and resolution of each conflict as one line. */
    public String encodeRanges() {
        return ranges.stream()
                .map(place -> place.from()
                        + "-"
                        + place.to()
                        + place.resolution().map(resolution -> "-" + resolution).orElse(""))
                .collect(Collectors.joining(" "));
    }
}
