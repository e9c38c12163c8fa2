package io.e3fx.app.keys.operations;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.keys.changes.ChangeTexts;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words the rows of a preview. Immutable. */
record PreviewLines(Texts texts, char separator, EncryptionKeys encryption, boolean isReadOnly) {
    /** The texts of a row, without its values, which may be large. */
    record Line(int row, Kind kind, String key, String change, String note) {}

    /** Blocks. */
    Line read(Preview preview, int row, boolean isEdited) {
        KeyDifference difference = preview.differences().get(row);
        return new Line(
                row,
                difference.kind(),
                difference.key().toString(separator),
                (isEdited ? texts.get("preview.mark") + "   " : "") + change(preview, row, difference),
                isReadOnly || difference.kind() == Kind.BLOCKED ? "" : notes(preview, row, difference));
    }

    private String notes(Preview preview, int row, KeyDifference difference) {
        Plan plan = preview.differences().plan();
        List<String> notes = new ArrayList<>();
        if (difference.lease().isPresent()) {
            notes.add(RestoredLeaseTexts.row(difference.lease().get(), texts));
        } else if (preview.differences().leasedRows().get(row)) {
            notes.add(texts.get(difference.wanted().isPresent() ? "plan.changesLease" : "plan.deletesLeased"));
        }
        if (plan.modifiedRows().get(row)) {
            notes.add(
                    texts.get("modified.row", KeyLines.value(difference.wanted().orElseThrow())));
        }
        if (plan.lostBytesRows().get(row)) {
            notes.add(texts.get("plan.lostBytes.row"));
        }
        Optional.ofNullable(preview.rowNotes().get(row)).ifPresent(notes::add);
        return String.join(texts.get("differences.counts.between"), notes);
    }

    private String change(Preview preview, int row, KeyDifference difference) {
        // The note says what the key gets instead of the source's TTL.
        boolean showsWantedTtl = isReadOnly || difference.lease().isEmpty();
        return switch (difference.kind()) {
            case BLOCKED -> reason(preview, row, difference.blocker().orElseThrow());
            case SAME, ONLY_IN_TARGET -> start(difference.current().orElseThrow(), true);
            case NEW -> start(difference.wanted().orElseThrow(), showsWantedTtl);
            case CHANGED ->
                ChangeText.between(values(difference), texts)
                        + expiry("differences.expires.here", difference.current())
                        + expiry(
                                "differences.expires.wanted",
                                difference.wanted().filter(_ -> showsWantedTtl));
        };
    }

    /** Says why a row is skipped. */
    String reason(Preview preview, int row, Blocked blocker) {
        return preview.rowNotes().getOrDefault(row, ChangeTexts.blocked(blocker, separator, texts));
    }

    private String expiry(String name, Optional<KeyEntry> key) {
        return key.filter(KeyEntry::expires)
                .map(it -> texts.get(name, expiry(it)))
                .orElse("");
    }

    private String expiry(KeyEntry key) {
        return key.ttl().map(texts::duration).orElseGet(() -> texts.get("details.lease"));
    }

    private String start(KeyEntry key, boolean showsTtl) {
        Bytes bytes = key.value().orElse(Bytes.EMPTY);
        String text =
                ByteKind.of(bytes) == ByteKind.TEXT || ByteKind.summary(bytes).isPresent()
                        ? TreeEntry.valuePreview(bytes)
                        : texts.get("differences.bytes");
        return showsTtl && key.expires() ? text + " (" + expiry(key) + ")" : text;
    }

    private ChangeSummaries.Values values(KeyDifference row) {
        return new ChangeSummaries.Values(value(row.current()), value(row.wanted())).decrypted(row.key(), encryption);
    }

    private static Bytes value(Optional<KeyEntry> node) {
        return node.flatMap(KeyEntry::value).orElse(Bytes.EMPTY);
    }
}
