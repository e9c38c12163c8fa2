package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.disk.Spool;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds exports from given entries. */
final class Exports {

    private Exports() {}

    /** Builds an export from the keys of one directory, which may be in any order. */
    static Export of(List<FileEntry> entries, FileFormat format) {
        return of(entries, format, '/');
    }

    static Export of(List<FileEntry> entries, FileFormat format, char separator) {
        TreePath directory = TreePath.of(Bytes.of(separator + "d"), separator);
        try (ExportSource source = new ExportSource(List.of(directory), separator)) {
            for (FileEntry entry : entries) {
                TreePath key = TreePath.of(directory.prefix().concat(entry.name()), separator);
                source.entry(new KeyRow(
                        key, Optional.of(entry.value()), entry.ttl().map(Instant.EPOCH::plus), entry.ttl(), 1, 1));
            }
            return ExportLists.apply(
                    ExportAdapter.adapt(source, format, KeyNames.RELATIVE, LeasedKeys.INCLUDE, separator));
        }
    }

    /** Builds the export of a prefix, as the command does. The keys must be sorted. */
    static Export below(Bytes prefix, Map<Bytes, Bytes> keys, FileFormat format, char separator) {
        try (ExportSource source = ExportSource.below(prefix, separator)) {
            keys.forEach((key, value) -> source.entry(new KeyRow(
                    TreePath.of(key, separator), Optional.of(value), Optional.empty(), Optional.empty(), 1, 1)));
            return ExportLists.apply(
                    ExportAdapter.adapt(source, format, KeyNames.RELATIVE, LeasedKeys.INCLUDE, separator));
        }
    }

    static FileContents contents(Export export) {
        List<FileEntry> entries = new ArrayList<>();
        for (Spool.Item<FileEntry> item : export.entries()) {
            Bytes name = item.entry().name();
            if (export.format().supportsLists()) {
                name = Bytes.of(name.text().replace(NestedWriter.JOINT, export.separator()));
            }
            entries.add(item.entry().withName(name));
        }
        return new FileContents(entries, FileContents.Naming.RELATIVE, export.losses(), List.of());
    }
}
