package io.e3fx.app.ui.diff;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.zip.CRC32;

/** The conflicts of a merge's recent texts, so that Undo and Redo restore them with the text. Not thread-safe. */
final class MergeHistory {
    private static final int MAX_RANGES = 20_000;

    private record Fingerprint(int length, int hash, long checksum) {
        static Fingerprint of(String text) {
            CRC32 checksum = new CRC32();
            checksum.update(text.getBytes(StandardCharsets.UTF_8));
            return new Fingerprint(text.length(), text.hashCode(), checksum.getValue());
        }
    }

    private final SequencedMap<Fingerprint, List<MergeText.ConflictRange>> ranges = new LinkedHashMap<>();

    void add(MergeText merge) {
        if (merge.ranges().isEmpty()) {
            return;
        }
        if (ranges.size() > MAX_RANGES / merge.ranges().size()) {
            ranges.pollFirstEntry();
        }
        ranges.putLast(Fingerprint.of(merge.text()), merge.ranges());
    }

    Optional<MergeText> find(String text) {
        return Optional.ofNullable(ranges.get(Fingerprint.of(text))).map(found -> new MergeText(text, found));
    }
}
