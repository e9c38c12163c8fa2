package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.FileContents.Naming;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the entries that are parsed from an import file. Confined to one thread. */
final class EntryCollector implements EntrySink {

    private final Optional<Spool<FileEntry>> spool;
    private final ReadOptions options;
    private final List<FileEntry> entries = new ArrayList<>();
    private final Set<Bytes> names = new HashSet<>();
    private final Losses.Collector losses = Losses.Collector.ofImport(Losses.NONE);
    private final List<Bytes> lists = new ArrayList<>();
    private Naming naming = Naming.RELATIVE;
    private boolean isRangeResponse;
    private int count;
    private int skippedLeasedCount;
    private long totalBytes;
    private long maxTotalBytes = FileLimits.MAX_TOTAL_BYTES;

    /** The first name, as long as every name is the base64 of a path. */
    private Optional<Bytes> encodedName = Optional.empty();

    /**
     * Creates a collector that writes entries to the spool, if one is given. Otherwise it keeps them in memory, rejects
     * duplicate names and enforces {@code FileLimits}.
     */
    EntryCollector(Optional<Spool<FileEntry>> spool, ReadOptions options) {
        this.spool = spool;
        this.options = options;
    }

    ReadOptions options() {
        return options;
    }

    /** Notes the length of a file that entries come from. Spooled entries may be larger in proportion to it. */
    void beginFile(long length) {
        maxTotalBytes += isBounded() ? 0 : FileLimits.MAX_EXPANSION * length;
    }

    /** Whether {@link FileLimits} apply. */
    boolean isBounded() {
        return spool.isEmpty();
    }

    @Override
    public void add(FileEntry entry, int line) throws InvalidFileException {
        long size = (long) entry.name().size() + entry.value().size();
        FileLimits.requireEntry(size, line);
        charge(size);
        if (count++ == 0) {
            encodedName = Optional.of(entry.name());
        }
        encodedName = encodedName.filter(_ -> Base64Evidence.isEncodedPath(entry.name()));
        if (spool.isPresent()) {
            spool.get().add(entry.name(), line, entry);
            return;
        }
        if (!names.add(entry.name())) {
            throw new InvalidFileException(Fault.DUPLICATE_KEY, entry.name().toString(), line);
        }
        if (entries.size() == FileLimits.MAX_KEYS) {
            throw new InvalidFileException(Fault.TOO_MANY, FileLimits.MAX_KEYS);
        }
        entries.add(entry);
    }

    /** Adds an entry of a dump, unless it would lose its lease and the options skip such entries. */
    void add(FileEntry entry, boolean hasLease, int line) throws InvalidFileException {
        if (!hasLease || entry.ttl().isPresent()) {
            add(entry, line);
        } else if (options.leased() == LeasedKeys.INCLUDE) {
            add(entry, line);
            addLoss(Loss.TTL, entry.name().toString());
        } else {
            skippedLeasedCount++;
            skip(Loss.LEASED, entry.name().toString());
        }
    }

    void addAll(ImportSource.Parsed keys) throws InvalidFileException {
        naming = Naming.WHOLE;
        losses.addAll(keys.losses());
        for (FileEntry entry : keys.entries()) {
            add(entry, 0);
        }
    }

    /** Notes that the file is etcdctl's JSON. */
    void beginRangeResponse() {
        isRangeResponse = true;
    }

    boolean isRangeResponse() {
        return isRangeResponse;
    }

    /** Notes that the file starts like a flat export. */
    void beginFlat() {
        naming = Naming.FLAT;
    }

    /** Notes an object or mapping below the top of a nested file. */
    void beginDirectory(String name) {
        if (name.isEmpty()) {
            naming = Naming.BELOW_EMPTY_NAME;
        } else if (naming == Naming.FLAT) {
            naming = Naming.RELATIVE;
        }
    }

    @Override
    public void endList(String name) throws InvalidFileException {
        charge(name.length());
        if (lists.size() == FileLimits.MAX_LIST_KEYS) {
            throw new InvalidFileException(Fault.LONG_LISTS, FileLimits.MAX_LIST_KEYS);
        }
        lists.add(Bytes.of(name));
    }

    /** The name counts against the limit, because building it took time. */
    @Override
    public void skip(Loss loss, String name) throws InvalidFileException {
        charge(name.length());
        addLoss(loss, name);
    }

    /** Counts bytes against the limit for the whole file. */
    void charge(long bytes) throws InvalidFileException {
        totalBytes += bytes;
        if (totalBytes > maxTotalBytes) {
            throw new InvalidFileException(Fault.TOTAL_TOO_LARGE, maxTotalBytes >> 20);
        }
    }

    void addLoss(Loss loss, String name) {
        losses.add(loss, name);
    }

    /**
     * Finishes another tool's dump, and marks the entry names as absolute keys.
     *
     * @param rangeCount a range response's {@code count}; if the file has fewer keys, it is reported as partial
     * @param hasMore a range response's {@code more}
     */
    void endDump(int rangeCount, boolean hasMore) {
        naming = Naming.WHOLE;
        int listedCount = count + skippedLeasedCount;
        if (rangeCount > listedCount || hasMore) {
            losses.add(Loss.PARTIAL, List.of(String.valueOf(listedCount)), rangeCount > listedCount ? rangeCount : 0);
        }
    }

    /** The result, without the entries that went to the spool. */
    FileContents contents() {
        Losses.Collector all = Losses.Collector.ofImport(losses.losses());
        encodedName.ifPresent(name -> all.add(Loss.BASE64, name.text()));
        return new FileContents(entries, naming, all.losses(), lists);
    }
}
