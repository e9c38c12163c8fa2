package io.e3fx.app.keys.operations;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.keys.changes.ChangeTexts;
import io.e3fx.app.keys.operations.Preview.Group;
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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Words the rows of a preview. Immutable. */
record PreviewLines(Texts texts, char separator, EncryptionKeys encryption, boolean isReadOnly) {
    /** The texts of a row, without its values, which may be large. */
    record Line(int row, Kind kind, String kindText, String key, String change, String note) {}

    /** Blocks. */
    Line read(Preview preview, int row, boolean isEdited, boolean isReversed) {
        KeyDifference difference = preview.differences().get(row);
        return new Line(
                row,
                difference.kind(),
                kind(preview, difference.kind()),
                key(preview, difference),
                (isEdited ? texts.get("preview.mark") + "   " : "") + change(preview, row, difference, isReversed),
                difference.kind() == Kind.BLOCKED ? "" : notes(preview, row, difference));
    }

    /** Names a row's key at the destination, unless a comparison says that it exists only at the source. */
    String key(Preview preview, KeyDifference difference) {
        if (preview.sides().isPresent() && difference.kind() == Kind.NEW) {
            return difference.wanted().orElseThrow().key().toString(separator);
        }
        return difference.key().toString(separator);
    }

    /** Says what a row changes or, in a comparison, how its sides differ. */
    String kind(Preview preview, Kind kind) {
        return preview.sides()
                .filter(_ -> kind.isApplicable())
                .map(sides -> sides.text(kind.name(), texts))
                .orElseGet(() -> texts.get("differences." + kind));
    }

    String group(Preview preview, Group group, int count) {
        return preview.sides()
                .filter(_ -> group.isPlain())
                .map(sides -> sides.text("group." + group, count, texts))
                .orElseGet(() -> texts.get("differences.group." + group, count));
    }

    /** Counts the differences of each kind, where there are no groups to select. */
    List<String> counts(Preview preview) {
        Map<Group, Kind> kinds = new EnumMap<>(
                Map.of(Group.CREATE, Kind.NEW, Group.OVERWRITE, Kind.CHANGED, Group.DELETE, Kind.ONLY_IN_TARGET));
        List<String> counts = new ArrayList<>();
        kinds.forEach((group, kind) -> {
            if (preview.count(kind) > 0) {
                counts.add(group(preview, group, preview.count(kind)));
            }
        });
        return counts;
    }

    /** Says what to know before selecting a row. */
    String notes(Preview preview, int row, KeyDifference difference) {
        if (isReadOnly) {
            return "";
        }
        Plan plan = preview.differences().plan();
        List<String> notes = new ArrayList<>();
        if (difference.lease().isPresent()) {
            notes.add(RestoredLeaseTexts.row(difference.lease().get(), texts));
        } else if (preview.differences().leasedRows().get(row)) {
            notes.add(texts.get(difference.wanted().isPresent() ? "plan.changesLease" : "plan.deletesLeased"));
        }
        if (preview.differences().listRows().contains(row)) {
            boolean isBlocked = preview.differences().listRows().isBlocked(row);
            notes.add(texts.get(isBlocked ? "differences.list.blocked" : "differences.list"));
        }
        if (plan.modifiedRows().get(row)) {
            notes.add(
                    texts.get("modified.row", KeyLines.value(difference.wanted().orElseThrow())));
        }
        if (plan.lostBytesRows().get(row)) {
            notes.add(texts.get("plan.lostBytes.row"));
        }
        // The notes of a restore are about the key's history. All others are about the value that the source proposed.
        boolean isOutdated = plan.isEdited(row) && !plan.kind().isRestore();
        Optional.ofNullable(preview.rowNotes().get(row))
                .map(note -> isOutdated ? texts.get("differences.beforeEdit", note) : note)
                .ifPresent(notes::add);
        return String.join(texts.get("differences.counts.between"), notes);
    }

    private String change(Preview preview, int row, KeyDifference difference, boolean isReversed) {
        // The note says what the key gets instead of the source's TTL.
        boolean showsWantedTtl = isReadOnly || difference.lease().isEmpty();
        return switch (difference.kind()) {
            case BLOCKED -> reason(preview, row, difference.blocker().orElseThrow());
            case SAME, ONLY_IN_TARGET -> start(difference.current().orElseThrow(), true);
            case NEW -> start(difference.wanted().orElseThrow(), showsWantedTtl);
            case CHANGED ->
                ChangeText.brief(values(difference, isReversed), texts)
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

    ChangeSummaries.Values values(KeyDifference row, boolean isReversed) {
        Bytes from = value(isReversed ? row.wanted() : row.current());
        Bytes to = value(isReversed ? row.current() : row.wanted());
        return new ChangeSummaries.Values(row.key(), from, to).decrypted(encryption);
    }

    private static Bytes value(Optional<KeyEntry> node) {
        return node.flatMap(KeyEntry::value).orElse(Bytes.EMPTY);
    }
}
