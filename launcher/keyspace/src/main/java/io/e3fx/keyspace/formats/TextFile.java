package io.e3fx.keyspace.formats;

import io.e3fx.files.FileText;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/** A text of any length, decoded by the rules of {@link FileText}. It can be read repeatedly. */
final class TextFile {

    @FunctionalInterface
    interface Source {
        InputStream open() throws IOException;
    }

    private static final int BUFFER_SIZE = 8192;

    private final Source source;
    private final Charset charset;
    private long length;
    private int line = 1;
    private long lineLength;

    /** The first line that exceeds the limit for an entry; 0 if there is none. */
    private int oversizedLine;

    private char previous;
    private char firstVisible = ' ';
    private boolean hasByteOrderMark;
    private boolean hasLf;
    private boolean hasBareLf;
    private boolean hasMarkerLine;

    /** Reads the source once, to validate its encoding and find its line endings. */
    TextFile(Source source) throws IOException, InvalidFileException {
        this.source = source;
        try (InputStream in = source.open()) {
            byte[] start = in.readNBytes(2);
            charset = FileText.charset(start);
            CharsetDecoder decoder = charset.newDecoder();
            ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).put(start);
            CharBuffer chars = CharBuffer.allocate(BUFFER_SIZE);
            for (boolean isEnd = false; !isEnd; bytes.compact()) {
                isEnd = bytes.put(in.readNBytes(bytes.remaining())).hasRemaining();
                CoderResult result = decoder.decode(bytes.flip(), chars.clear(), isEnd);
                for (chars.flip(); chars.hasRemaining(); ) {
                    inspect(chars.get());
                }
                if (result.isError()) {
                    throw new InvalidFileException(Fault.ENCODING, line);
                }
            }
        }
    }

    private void inspect(char c) throws InvalidFileException {
        if (c == 0) {
            throw new InvalidFileException(Fault.NOT_TEXT);
        }
        if (length++ == 0 && c == '\uFEFF') {
            hasByteOrderMark = true;
        } else if (Character.isWhitespace(firstVisible)) {
            firstVisible = c;
        }
        lineLength = c == '\n' || c == '\r' ? 0 : lineLength + 1;
        if (lineLength > FileLimits.MAX_ENTRY_BYTES && oversizedLine == 0) {
            oversizedLine = line;
        }
        hasMarkerLine |= line > 1 && lineLength == 2 && c == previous && (c == '-' || c == '.');
        boolean isBareLf = c == '\n' && previous != '\r';
        line += isBareLf || c == '\r' ? 1 : 0;
        hasLf |= c == '\n';
        hasBareLf |= isBareLf;
        previous = c;
    }

    /** Whether a line after the first starts like {@code ---} or {@code ...}, which divide YAML documents. */
    boolean mayHaveSeveralDocuments() {
        return hasMarkerLine;
    }

    long length() {
        return length;
    }

    /** Rejects the text if a line is too long to be an entry, and so to be read into memory. */
    void requireBoundedLines() throws InvalidFileException {
        if (oversizedLine > 0) {
            throw FileLimits.entryTooLarge(oversizedLine);
        }
    }

    boolean isBlank() {
        return Character.isWhitespace(firstVisible);
    }

    /** Whether {@code c} is the text's first non-whitespace character. */
    boolean startsWith(char c) {
        return firstVisible == c;
    }

    BufferedReader open() {
        return open("", false);
    }

    /**
     * Opens a reader for the text with {@code suffix} appended. The suffix must not contain a CR.
     *
     * @param keepsCr whether line endings stay as they are even if all of them have a CR
     */
    BufferedReader open(String suffix, boolean keepsCr) {
        try {
            Reader in = new InputStreamReader(
                    new SequenceInputStream(source.open(), new ByteArrayInputStream(suffix.getBytes(charset))),
                    charset);
            var _ = in.skip(hasByteOrderMark ? 1 : 0);
            return new BufferedReader(hasBareLf || keepsCr ? in : new LfReader(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Converts CRLF line endings to LF. If the text contains no LF at all, converts each CR to LF instead. */
    private final class LfReader extends PushbackReader {

        LfReader(Reader in) {
            super(in);
        }

        @Override
        public int read(char[] into, int from, int maxCount) throws IOException {
            int count = super.read(into, from, maxCount);
            if (count <= 0) {
                return count;
            }
            String text = new String(into, from, count);
            int next = hasLf && text.endsWith("\r") ? read() : -1;
            if (next == '\n') {
                text += '\n';
            } else if (next >= 0) {
                unread(next);
            }
            text = text.replace(hasLf ? "\r\n" : "\r", "\n");
            text.getChars(0, text.length(), into, from);
            return text.length();
        }
    }
}
