package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.files.Digests;
import io.e3fx.keyspace.disk.Codec;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges the documents of a YAML file in temporary storage. The unit is a setting: a value or a whole list, so that the
 * items of two lists never mix. Confined to one thread.
 */
final class DocumentMerge implements EntrySink, AutoCloseable {

    private enum Kind {
        ENTRY,
        EMPTY_MAPPING,
        LIST_END,
        LOSS
    }

    /** A call of the sink. The entry of a loss has the loss's name as its value. */
    private record Part(Kind kind, int document, int line, FileEntry entry) {
        long bytes() {
            return (long) entry.name().size() + entry.value().size();
        }
    }

    private final char separator;
    private final EntryCollector entries;
    private final List<Integer> selected;

    /**
     * Sorted by setting, and then with the document that takes precedence first. A setting ends with the separator, so
     * that those below it follow it directly.
     */
    private final Spool<Part> parts = new Spool<>(new PartCodec(), Part::bytes);

    private Bytes setting = Bytes.EMPTY;
    private int settingLine;
    private int document;
    private long rank;
    private long chargedBytes;

    /** An empty mapping that waits until it is clear that no other document fills it. */
    private @Nullable Part emptyMapping;

    /** What one document gives for a setting. */
    private static final class Version {
        final Bytes setting;
        final Part first;

        /** The sum of the parts' hashes, because the order within a mapping means nothing. */
        BigInteger hash = BigInteger.ZERO;

        Version(Spool.Item<Part> item) {
            setting = item.sortKey();
            first = item.entry();
        }

        void add(Part part) {
            MessageDigest digest = Digests.sha256();
            digest.update(Bytes.of(part.kind() + " " + part.entry().name().size() + " ")
                    .toArray());
            digest.update(part.entry().name().toArray());
            hash = hash.add(new BigInteger(digest.digest(part.entry().value().toArray())));
        }
    }

    DocumentMerge(char separator, EntryCollector entries) {
        this.separator = separator;
        this.entries = entries;
        selected = entries.options().documents();
    }

    void beginDocument(int number) {
        document = number;
        rank = (long) (selected.isEmpty() ? number : -selected.lastIndexOf(number)) << Integer.SIZE;
    }

    @Override
    public void beginSetting(CharSequence name, int line) {
        setting = Bytes.of(name.toString() + separator);
        settingLine = line;
    }

    @Override
    public void add(FileEntry entry, int line) throws InvalidFileException {
        hold(new Part(Kind.ENTRY, document, line, entry));
    }

    @Override
    public void addEmptyMapping(FileEntry entry, int line) throws InvalidFileException {
        hold(new Part(Kind.EMPTY_MAPPING, document, line, entry));
    }

    @Override
    public void endList(String name) throws InvalidFileException {
        hold(new Part(Kind.LIST_END, document, settingLine, new FileEntry(name, "")));
    }

    @Override
    public void skip(Loss loss, String name) throws InvalidFileException {
        hold(new Part(Kind.LOSS, document, settingLine, new FileEntry(name, loss.name())));
    }

    private void hold(Part part) throws InvalidFileException {
        entries.charge(part.bytes());
        chargedBytes += part.bytes();
        parts.add(setting, rank++, part);
    }

    /**
     * Passes one version of each setting to the collector.
     *
     * @param startLines where the documents start, for the message about a conflict
     */
    void finish(String startLines) throws InvalidFileException {
        // The collector counts the parts again.
        entries.charge(-chargedBytes);
        Version kept = null;
        Version other = null;
        for (Spool.Item<Part> item : parts) {
            Part part = item.entry();
            if (kept == null || !kept.setting.equals(item.sortKey())) {
                compare(kept, other, startLines);
                kept = new Version(item);
                other = null;
            }
            if (part.document() == kept.first.document()) {
                kept.add(part);
                collect(part);
                continue;
            }
            if (other == null || part.document() != other.first.document()) {
                compare(kept, other, startLines);
                other = new Version(item);
            }
            other.add(part);
        }
        compare(kept, other, startLines);
        collectEmptyMappingUnlessAbove(Bytes.EMPTY);
    }

    /** Passes on the waiting empty mapping, unless the next key is in it. */
    private void collectEmptyMappingUnlessAbove(Bytes name) throws InvalidFileException {
        Part waiting = emptyMapping;
        emptyMapping = null;
        if (waiting != null && !name.startsWith(Bytes.of(waiting.entry().name().text() + separator))) {
            entries.addEmptyMapping(waiting.entry(), waiting.line());
        }
    }

    private void compare(@Nullable Version kept, @Nullable Version other, String startLines)
            throws InvalidFileException {
        if (kept == null || other == null || kept.hash.equals(other.hash)) {
            return;
        }
        String name = kept.setting.text().substring(0, kept.setting.text().length() - 1);
        if (selected.isEmpty()) {
            throw new InvalidFileException(
                    Fault.DOCUMENTS,
                    name,
                    kept.first.document(),
                    kept.first.line(),
                    other.first.document(),
                    other.first.line(),
                    startLines);
        }
        entries.addLoss(Loss.OVERRIDDEN, name);
    }

    private void collect(Part part) throws InvalidFileException {
        FileEntry entry = part.entry();
        switch (part.kind()) {
            case ENTRY -> {
                collectEmptyMappingUnlessAbove(entry.name());
                entries.add(entry, part.line());
            }
            case EMPTY_MAPPING -> {
                collectEmptyMappingUnlessAbove(entry.name());
                emptyMapping = part;
            }
            case LIST_END -> entries.endList(entry.name().text());
            case LOSS ->
                entries.skip(Loss.valueOf(entry.value().text()), entry.name().text());
        }
    }

    @Override
    public void close() {
        parts.close();
    }

    private static final class PartCodec implements Codec<Part> {
        private final FileEntryCodec entries = new FileEntryCodec();

        @Override
        public void write(DataOutput out, Part part) throws IOException {
            out.writeUTF(part.kind().name());
            out.writeInt(part.document());
            out.writeInt(part.line());
            entries.write(out, part.entry());
        }

        @Override
        public Part read(DataInput in) throws IOException {
            return new Part(Kind.valueOf(in.readUTF()), in.readInt(), in.readInt(), entries.read(in));
        }
    }
}
