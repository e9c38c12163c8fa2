package io.e3fx.launcher.usage;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.snapshot.SnapshotIndex;
import io.e3fx.snapshot.SnapshotIndex.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the exact space usage of a snapshot from its index, without reading any value. */
public final class SnapshotUsage {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private SnapshotUsage() {}

    /**
     * Returns the space that the keys with the prefix use. The {@link Space} in the result covers the whole file,
     * regardless of the prefix.
     *
     * @param databaseBytes the size of the member's database, from which that of a recovered file differs; 0 if unknown
     */
    public static Usage of(SnapshotIndex index, long databaseBytes, Bytes prefix, char separator)
            throws InterruptedException {
        long revision = index.file().info().revision();
        // Order the rows so that each key's newest row comes last: list the deletions before the live rows, then sort
        // stably by key.
        List<Row> rows = Stream.concat(
                        index.changesFrom(0).stream().filter(Row::isDeletion), index.range(ZERO, ZERO, revision))
                .sorted(Comparator.comparing(Row::key, ByteString.unsignedLexicographicalComparator()))
                .toList();
        UsageTally tally = new UsageTally(prefix, separator);
        long liveBytes = 0;
        long historyBytes = 0;
        for (int i = 0; i < rows.size(); i++) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            Row row = rows.get(i);
            if (i + 1 < rows.size() && rows.get(i + 1).key().equals(row.key())) {
                continue;
            }
            long live = row.isDeletion() ? 0 : bytes(row);
            long history = bytesOfAllVersions(row) - live;
            liveBytes += live;
            historyBytes += history;
            Bytes key = Bytes.of(row.key().toByteArray());
            if (key.startsWith(prefix)) {
                tally.add(key, row.valueBytes(), row.withoutValue().getVersion(), history);
            }
        }
        return new Usage(
                revision,
                tally.finish(),
                tally.largest(),
                tally.mostRewritten(),
                Optional.empty(),
                false,
                databaseBytes == 0
                        ? Optional.empty()
                        : Optional.of(Space.ofSnapshot(databaseBytes, liveBytes, historyBytes)));
    }

    private static long bytesOfAllVersions(Row newest) {
        long bytes = 0;
        for (Optional<Row> row = Optional.of(newest);
                row.isPresent();
                row = row.get().previous()) {
            bytes += bytes(row.get());
        }
        return bytes;
    }

    private static long bytes(Row row) {
        return (long) row.key().size() + row.valueBytes();
    }
}
