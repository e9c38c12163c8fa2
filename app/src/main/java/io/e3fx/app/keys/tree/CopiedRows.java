package io.e3fx.app.keys.tree;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.Excerpts;
import io.e3fx.app.format.Outline;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.SpreadsheetText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Rows of a directory's table as lines of tab-separated cells: the path, the value or the fields, the size, the TTL in
 * seconds and the mod revision. Values are whole, and Secrets are masked.
 */
record CopiedRows(List<TreeEntry> rows, List<String> fields, InstantSource clock) {

    /** Reads the values, and omits the keys that no longer exist. Returns empty if the values are too large. Blocks. */
    Optional<String> read(KeyAccess access) throws EtcdException, InterruptedException {
        Map<Key, KeyEntry> entries = new HashMap<>();
        List<TreePath> keys = rows.stream()
                .filter(row -> !row.isDirectory())
                .map(TreeEntry::key)
                .toList();
        if (!RowReads.read(access, keys, false, entry -> entries.put(entry.key(), entry))) {
            return Optional.empty();
        }
        List<Long> leases = entries.values().stream()
                .map(KeyEntry::lease)
                .filter(lease -> lease != 0)
                .distinct()
                .toList();
        Map<Long, LeaseTime> times = leases.isEmpty() ? Map.of() : access.leaseTimes(leases);
        StringBuilder text = new StringBuilder();
        for (TreeEntry row : rows) {
            KeyEntry entry = entries.get(row.key().key());
            if (row.isDirectory()) {
                append(List.of(row.key().text()), text);
            } else if (entry != null) {
                append(
                        cells(
                                row,
                                entry,
                                Optional.ofNullable(times.get(entry.lease()))
                                        .map(LeaseTime::expiration)
                                        .or(entry::expiration)),
                        text);
            }
        }
        return Optional.of(text.toString());
    }

    private List<String> cells(TreeEntry row, KeyEntry entry, Optional<Instant> expiration) {
        Bytes value = entry.value().orElse(Bytes.EMPTY);
        List<String> cells = new ArrayList<>(List.of(row.key().text()));
        if (fields.isEmpty()) {
            cells.add(ByteKind.summary(value)
                    .orElseGet(() -> ByteKind.of(value) == ByteKind.TEXT ? value.text() : value.base64()));
        } else {
            Optional<Outline> outline = RowSettings.of(entry);
            fields.forEach(path -> cells.add(
                    outline.flatMap(all -> all.get(path)).map(Excerpts::cell).orElse("")));
        }
        cells.add(Integer.toString(value.size()));
        cells.add(expiration
                .map(end -> Long.toString(
                        Math.max(0, Duration.between(clock.instant(), end).toSeconds())))
                .orElse(""));
        cells.add(Long.toString(entry.modRevision()));
        return cells;
    }

    private static void append(List<String> cells, StringBuilder text) {
        text.append(cells.stream().map(SpreadsheetText::pasted).collect(Collectors.joining("\t", "", "\n")));
    }
}
