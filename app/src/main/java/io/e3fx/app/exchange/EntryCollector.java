package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import io.e3fx.launcher.client.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Gathers what a file has, and refuses a name that is there twice and more than the limits allow. Confined to one thread. */
final class EntryCollector {

    private final List<FileEntry> entries = new ArrayList<>();
    private final Set<Bytes> names = new HashSet<>();
    private final Losses.Collector losses = new Losses.Collector();

    void add(FileEntry entry) throws UnfitFileException {
        if (!names.add(entry.name())) {
            throw new UnfitFileException(Fault.TWICE, entry.name().toString());
        }
        if (entries.size() == FileLimits.MOST_KEYS) {
            throw new UnfitFileException(Fault.TOO_MANY, FileLimits.MOST_KEYS);
        }
        entries.add(entry);
    }

    void lose(Loss loss, String name) {
        losses.add(loss, name);
    }

    List<FileEntry> entries() {
        return entries;
    }

    Losses losses() {
        return losses.losses();
    }

    FileContents contents() {
        return new FileContents(entries, losses());
    }
}
