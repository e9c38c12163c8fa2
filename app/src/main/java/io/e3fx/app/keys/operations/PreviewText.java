package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.DiffReport;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.Stream;

/**
 * A preview as text, for a ticket or a review. Immutable.
 *
 * @param omission says how many keys did not fit; may be empty
 */
record PreviewText(String text, String omission) {
    /** Lists all rows but the identical ones. Blocks. */
    static PreviewText of(String heading, Preview preview, BitSet cleared, boolean isReversed, PreviewLines words) {
        Texts texts = words.texts();
        BitSet same = preview.differences().rows(Kind.SAME);
        String sides = preview.sides()
                .map(both -> both.inOrder(isReversed))
                .map(both ->
                        "\n--- " + both.here().place() + "\n+++ " + both.there().place())
                .orElse("");
        DiffReport report =
                new DiffReport(heading + sides, preview.differences().list().size() - same.cardinality(), texts);
        PrimitiveIterator.OfInt rows =
                preview.rowsInOrder().filter(row -> !same.get(row)).iterator();
        while (rows.hasNext() && !report.isFull()) {
            int row = rows.nextInt();
            KeyDifference difference = preview.differences().get(row);
            String title = title(preview, row, difference, !cleared.get(row), words);
            if (difference.kind() == Kind.BLOCKED) {
                report.add(title, Bytes.EMPTY, Bytes.EMPTY);
            } else {
                ChangeSummaries.Values values = words.values(difference, isReversed);
                report.add(title, values.before(), values.after());
            }
        }
        String remarks = texts.join(Stream.concat(
                Stream.of(
                        preview.note(),
                        PlanWarnings.unreadable(preview.differences().plan(), texts)),
                preview.differences().losses().describe(texts).stream()));
        String identical = texts.ifAny("differences.count.SAME", same.cardinality());
        return new PreviewText(report.finish(texts.join(remarks, identical)), report.omission());
    }

    private static String title(
            Preview preview, int row, KeyDifference difference, boolean isSelected, PreviewLines words) {
        Texts texts = words.texts();
        List<String> notes = new ArrayList<>();
        if (difference.kind() == Kind.BLOCKED) {
            notes.add(words.reason(preview, row, difference.blocker().orElseThrow()));
        } else {
            // Only the exception is marked: a comparison selects nothing at first.
            if (isSelected == preview.sides().isPresent()) {
                notes.add(texts.get(isSelected ? "differences.text.selected" : "differences.text.cleared"));
            }
            if (preview.differences().plan().isEdited(row)) {
                notes.add(texts.get("differences.text.edited"));
            }
            notes.add(words.notes(preview, row, difference));
        }
        notes.removeIf(String::isEmpty);
        String title = words.kind(preview, difference.kind()) + ": " + words.key(preview, difference);
        return notes.isEmpty()
                ? title
                : title + " (" + String.join(texts.get("differences.counts.between"), notes) + ")";
    }
}
