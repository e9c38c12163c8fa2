package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a tar archive, read with Commons Compress. Adds what version 1.28 lacks: it verifies no header
 * checksum, takes a truncated archive for a complete one, and has no limit for the size or number of an entry's headers.
 */
final class TarEntries {
    /** The limit for all headers of one entry. It allows a sparse file to have over 100,000 holes. */
    static final int MAX_HEADER_BYTES = 4 << 20;

    /** The library recurses for each extension header of an entry. Real entries have at most three. */
    private static final int MAX_HEADERS = 8;

    private static final int BLOCK_BYTES = TarConstants.DEFAULT_RCDSIZE;

    /** The pax key of the sparse format 1.0, and a key of equal length that hides it from the library. */
    private static final String SPARSE_SIZE = "GNU.sparse.realsize";

    private static final String HIDDEN_SPARSE_SIZE = "e3fx.sparse.logical";

    /** An entry. {@code bytes} includes the holes of a sparse file, and is 0 for a directory or link. */
    record Entry(String name, long bytes, InputStream content) {}

    private final Source source;
    private final Reader reader;

    TarEntries(InputStream in) {
        source = new Source(in);
        reader = new Reader(source);
    }

    /** Returns the next entry. The caller must have read the whole content of the previous one. */
    Optional<Entry> next() throws IOException {
        source.headerBytesLeft = MAX_HEADER_BYTES;
        try {
            TarArchiveEntry entry = reader.nextFile();
            return entry == null ? Optional.empty() : Optional.of(open(entry));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (SnapshotException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // The archive may be valid: the library cannot read very large files in the older sparse formats.
            var invalid = SnapshotException.archive("a tar header is invalid or unsupported");
            invalid.initCause(e);
            throw invalid;
        } finally {
            source.headerBytesLeft = Long.MAX_VALUE;
        }
    }

    private Entry open(TarArchiveEntry entry) throws IOException {
        String name = entry.getExtraPaxHeaders().getOrDefault("GNU.sparse.name", entry.getName());
        String sparseSize = entry.getExtraPaxHeader(HIDDEN_SPARSE_SIZE);
        long bytes = sparseSize != null ? Long.parseLong(sparseSize) : entry.isDirectory() ? 0 : entry.getRealSize();
        if (bytes < 0) {
            throw new IOException("negative size");
        }
        return new Entry(name, bytes, sparseSize == null ? reader : new SparseFile(reader, entry.getSize(), bytes));
    }

    private static final class Reader extends TarArchiveInputStream {
        private final Source source;
        private int headerCount;
        private boolean expectsHeader;
        private @Nullable String longName;

        Reader(Source source) {
            // With a block size of 1, nothing is read after the end marker.
            super(source, 1, BLOCK_BYTES, UTF_8.name(), true);
            this.source = source;
        }

        @Nullable
        TarArchiveEntry nextFile() throws IOException {
            headerCount = 0;
            longName = null;
            TarArchiveEntry entry = null;
            while (entry == null && !isAtEOF()) {
                entry = getNextEntry();
            }
            if (entry != null && longName != null) {
                entry.setName(longName);
            }
            return entry;
        }

        @Override
        public @Nullable TarArchiveEntry getNextEntry() throws IOException {
            if (++headerCount > MAX_HEADERS) {
                throw new IOException("too many headers");
            }
            expectsHeader = true;
            return super.getNextEntry();
        }

        /** Does not continue to the named entry, because the library would then read its sparse map twice. */
        @Override
        protected byte @Nullable [] getLongNameData() throws IOException {
            String name = new String(readAllBytes(), UTF_8).replace("\0", "");
            if (getCurrentEntry().isGNULongNameEntry()) {
                longName = name;
            }
            return null;
        }

        @Override
        protected byte @Nullable [] readRecord() throws IOException {
            byte[] record = isAtEOF() ? null : super.readRecord();
            if (record != null && expectsHeader && !isEOFRecord(record)) {
                if (!TarUtils.verifyCheckSum(record)) {
                    throw SnapshotException.corrupt("a tar header is invalid");
                }
                if (record[TarConstants.LF_OFFSET] == TarConstants.LF_PAX_EXTENDED_HEADER_LC) {
                    hideSparseSize(new TarArchiveEntry(record).getSize());
                }
            }
            expectsHeader = false;
            return record;
        }

        private void hideSparseSize(long headerBytes) throws IOException {
            String header = new String(source.readNBytes(Math.toIntExact(headerBytes)), ISO_8859_1);
            source.pushedBack =
                    new ByteArrayInputStream(header.replace(" " + SPARSE_SIZE + "=", " " + HIDDEN_SPARSE_SIZE + "=")
                            .getBytes(ISO_8859_1));
        }

        @Override
        public int read(byte[] bytes, int offset, int count) throws IOException {
            // The library recurses for each part of a sparse file that a read touches.
            return super.read(bytes, offset, getCurrentEntry().isSparse() ? Math.min(count, BLOCK_BYTES) : count);
        }
    }

    /**
     * The archive's bytes. A read is never short, because the library would take that for the end of a part of a sparse
     * file. While headers are read, a failure is unchecked, which distinguishes it from the library's own exceptions.
     */
    private static final class Source extends InputStream {
        private final InputStream in;
        private ByteArrayInputStream pushedBack = new ByteArrayInputStream(new byte[0]);
        private long headerBytesLeft;

        Source(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            return Byte.toUnsignedInt(readNBytes(1)[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int count) throws IOException {
            int done = pushedBack.readNBytes(bytes, offset, count);
            boolean isHeader = headerBytesLeft <= MAX_HEADER_BYTES;
            headerBytesLeft -= count - done;
            if (headerBytesLeft < 0) {
                throw new IOException("headers are too large");
            }
            try {
                if (done + in.readNBytes(bytes, offset + done, count - done) < count) {
                    throw new EOFException();
                }
                return count;
            } catch (IOException e) {
                if (isHeader) {
                    throw new UncheckedIOException(e);
                }
                throw e;
            }
        }
    }
}
