package io.e3fx.keyspace.formats;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads and writes keys as CSV: a header row, then one row per key. A cell that a spreadsheet would treat as a formula
 * gets a leading apostrophe, which is removed on import. Binary values are base64-encoded and marked in the encoding
 * column. Stateless.
 */
final class CsvFile implements FormatDefinition {

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String BASE64 = "base64";
    private static final List<String> COLUMNS = List.of("key", "value", "ttl", "encoding");

    /** The first line of an export. */
    static final String HEADER = BYTE_ORDER_MARK + String.join(",", COLUMNS) + "\n";

    /** The header of DBX's export. It escapes no formulas, and ends its rows with CRLF whatever its values contain. */
    private static final String DBX_HEADER = "Key,Value,Value Encoding,Revision,Version,Lease";

    /** Matches DBX's spelling of a binary key. */
    private static final Pattern DBX_BINARY_KEY = Pattern.compile("\\[base64:([A-Za-z0-9+/=]++)]");

    private static final int MAX_HEADER_LENGTH = 1 << 20;

    /** The buffer holds a cell and the next read. */
    private static final int MAX_BUFFER_SIZE = FileLimits.MAX_ENTRY_BYTES + (64 << 10);

    /** A longer number is no TTL, and would take quadratic time to parse. */
    private static final int MAX_TTL_LENGTH = 50;

    /**
     * The supported cell separators. If the header row has a space after its comma or semicolon, the space is part of
     * the separator.
     */
    private static final List<String> SEPARATORS = List.of(", ", ",", "; ", ";", "\t");

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F]");

    /** Matches a number that means 3 in English and 3000 in German. */
    private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("\\+?\\d{1,3}\\.000");

    /** The longest lease that etcd grants. */
    private static final long MAX_TTL_SECONDS = 9_000_000_000L;

    @Override
    public String name() {
        return "csv";
    }

    @Override
    public List<String> extensions() {
        return List.of("csv");
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TTLS, Trait.OFFERS_FULL_NAMES, Trait.BINARY_VALUES);
    }

    @Override
    public Claim claim(Sample sample) {
        if (!sample.keys().givesKeys()) {
            return Claim.NONE;
        }
        return sample.keys().reports(Loss.ABOVE_HEADER) ? Claim.POSSIBLE : Claim.CERTAIN;
    }

    @Override
    public boolean explains(Sample sample) throws IOException, InvalidFileException {
        return hasHeader(sample.text());
    }

    @Override
    public void write(Output keys, Writer out) throws IOException {
        write(keys.entries(), out);
    }

    /** Writes the table after a byte-order mark, without which spreadsheets do not detect UTF-8. */
    static void write(Iterable<FileEntry> entries, Writer out) throws IOException {
        out.append(HEADER);
        for (FileEntry entry : entries) {
            boolean isBase64 = !entry.value().isText()
                    || CONTROL_CHARACTER.matcher(entry.value().text()).find();
            String value = isBase64 ? entry.value().base64() : entry.value().text();
            out.append(cell(entry.name().text()))
                    .append(',')
                    .append(cell(value))
                    .append(',')
                    .append(entry.ttl()
                            .map(ttl -> String.valueOf(ttl.toSeconds()))
                            .orElse(""))
                    .append(',')
                    .append(isBase64 ? BASE64 : "")
                    .append('\n');
        }
    }

    private static String cell(String text) {
        return SpreadsheetText.quoted(SpreadsheetText.escaped(text));
    }

    private static String text(String cell) {
        return SpreadsheetText.unescaped(cell);
    }

    /**
     * Reads a table whose header has at least the columns {@code key} and {@code value}. Reports the columns that it
     * ignores, and the rows above the header.
     */
    @Override
    public void read(TextFile text, char keySeparator, EntryCollector entries)
            throws IOException, InvalidFileException {
        Header header = header(text).orElseThrow(() -> new InvalidFileException(Fault.NO_COLUMNS));
        boolean isDbx = header.line().equals(DBX_HEADER);
        RowHandler handler = new RowHandler(header.separator().length() > 1);
        try (CsvReader<Row> table = table(text.open("\n\n", isDbx), header.separator(), handler)) {
            Columns columns = null;
            for (Iterator<Row> rows = table.iterator(); rows.hasNext(); ) {
                Row row = rows.next();
                if (!rows.hasNext()) {
                    requireClosed(row);
                } else if (columns != null) {
                    read(columns, row, entries);
                } else if (areColumns(row.cells().stream().map(CsvFile::column).toList())) {
                    columns = new Columns(row, header.separator(), isDbx);
                } else if (!row.isBlank() && !row.cell(0).startsWith("sep=")) {
                    entries.addLoss(Loss.ABOVE_HEADER, String.valueOf(row.line()));
                }
            }
            if (columns == null) {
                throw new InvalidFileException(Fault.NO_COLUMNS);
            }
            columns.finish(entries);
        } catch (CsvParseException e) {
            throw handler.fault(e);
        }
    }

    static boolean hasHeader(TextFile text) throws IOException, InvalidFileException {
        return header(text).isPresent();
    }

    private record Header(String line, String separator) {}

    /** Finds the header row and the cell separator that it uses; empty if the file has no header row. */
    private static Optional<Header> header(TextFile text) throws IOException, InvalidFileException {
        text.requireBoundedLines();
        try (BufferedReader in = text.open()) {
            return in.lines()
                    .filter(line -> line.length() <= MAX_HEADER_LENGTH)
                    .flatMap(line -> SEPARATORS.stream().map(separator -> new Header(line, separator)))
                    .filter(header -> isHeader(header.line(), header.separator()))
                    .findFirst();
        }
    }

    private static boolean isHeader(String line, String separator) {
        return areColumns(Stream.of(line.replace("\"", "").split(separator, -1))
                .map(CsvFile::column)
                .toList());
    }

    private static String column(String cell) {
        return cell.strip().toLowerCase(Locale.ROOT);
    }

    private static boolean areColumns(List<String> names) {
        return names.contains("key") && names.contains("value");
    }

    /** The positions of a table's columns; -1 for one that it lacks. */
    private static final class Columns {
        final Row header;
        final boolean isDbx;
        final List<String> names;
        final int key;
        final int value;
        final int ttl;
        final int encoding;
        final int lease;

        /** The columns that have a name, or a cell that is not blank. */
        final BitSet filled = new BitSet();

        /** Locales that group thousands with a point have a decimal comma, and so separate cells otherwise. */
        final boolean mayGroupWithPoints;

        Columns(Row header, String separator, boolean isDbx) {
            mayGroupWithPoints = !separator.startsWith(",");
            this.header = header;
            this.isDbx = isDbx;
            names = header.cells().stream().map(CsvFile::column).toList();
            key = names.indexOf("key");
            value = names.indexOf("value");
            ttl = names.indexOf("ttl");
            encoding = names.indexOf(names.contains("encoding") ? "encoding" : "value encoding");
            lease = isDbx ? names.indexOf("lease") : -1;
            note(header);
        }

        void note(Row row) {
            for (int i = 0; i < row.cells().size(); i++) {
                if (!row.cell(i).isBlank()) {
                    filled.set(i);
                }
            }
        }

        void finish(EntryCollector entries) {
            filled.stream()
                    .filter(i -> !List.of(key, value, ttl, encoding, lease).contains(i))
                    .mapToObj(i -> header.cell(i).isBlank()
                            ? "#" + (i + 1)
                            : header.cell(i).strip())
                    .forEach(name -> entries.addLoss(Loss.COLUMN, name));
            if (isDbx) {
                entries.endDump(0, false);
            } else if (names.equals(COLUMNS)) {
                entries.beginFlat();
            }
        }
    }

    private static void read(Columns columns, Row row, EntryCollector entries) throws InvalidFileException {
        boolean isQuotedKey = row.isQuotedKey(columns.key);
        if (!isQuotedKey && row.isBlank()) {
            return;
        }
        columns.note(row);
        if ((row.cell(columns.key).isEmpty() && !isQuotedKey)
                || columns.filled.length() > columns.names.size()
                || row.cells().size() <= columns.value) {
            throw new InvalidFileException(Fault.CELLS, row.line());
        }
        String ttl = row.cell(columns.ttl).strip();
        if (columns.mayGroupWithPoints && AMBIGUOUS_NUMBER.matcher(ttl).matches()) {
            throw new InvalidFileException(Fault.TTL, row.line(), ttl);
        }
        String key = row.cell(columns.key);
        String value = row.cell(columns.value);
        Bytes name = columns.isDbx ? dbxKey(key, row.line()) : Bytes.of(text(key));
        entries.add(
                new FileEntry(
                        name,
                        decode(columns.isDbx ? value : text(value), row.cell(columns.encoding), row.line()),
                        parseTtl(ttl, row.line())),
                !List.of("", "0").contains(row.cell(columns.lease)),
                row.line());
    }

    private static Bytes dbxKey(String cell, int line) throws InvalidFileException {
        Matcher binary = DBX_BINARY_KEY.matcher(cell);
        return binary.matches() ? JsonFile.base64(binary.group(1), line) : Bytes.of(cell);
    }

    /** Decodes text in the encoding that the file names for it. */
    static Bytes decode(String text, String encoding, int line) throws InvalidFileException {
        return switch (column(encoding)) {
            case BASE64 -> JsonFile.base64(text, line);
            case "", "text", "utf-8", "utf8" -> Bytes.of(text);
            default -> throw new InvalidFileException(Fault.VALUE_ENCODING, line, encoding);
        };
    }

    static Optional<Duration> parseTtl(String cell, int line) throws InvalidFileException {
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        if (cell.length() > MAX_TTL_LENGTH) {
            throw new InvalidFileException(Fault.TTL, line, cell.substring(0, MAX_TTL_LENGTH) + "\u2026");
        }
        try {
            // Parse the TTL as a decimal, because spreadsheets may write 60 as 60.0 or 6E+01.
            long seconds = new BigDecimal(cell).longValueExact();
            boolean isInRange = seconds > 0 && seconds <= MAX_TTL_SECONDS;
            if (isInRange) {
                return Optional.of(Duration.ofSeconds(seconds));
            }
        } catch (ArithmeticException | NumberFormatException _) {
            // The invalid TTL is reported below.
        }
        throw new InvalidFileException(Fault.TTL, line, cell);
    }

    /** A table row, which may span several lines of text. */
    private record Row(int line, List<String> cells, List<Integer> quotedColumns) {
        boolean isBlank() {
            return cells.stream().allMatch(String::isBlank);
        }

        String cell(int column) {
            return column >= 0 && column < cells.size() ? cells.get(column) : "";
        }

        /**
         * Returns whether the cell is quoted, and so denotes a key even if it is blank. For example, an export of a
         * prefix writes {@code ""} for the key that equals the prefix. If every cell of the row is quoted, the quotes
         * carry no meaning, so an empty cell gives false.
         */
        boolean isQuotedKey(int column) {
            return quotedColumns.contains(column) && (!cell(column).isEmpty() || quotedColumns.size() < cells.size());
        }
    }

    private static CsvReader<Row> table(Reader text, String separator, RowHandler handler) {
        return CsvReader.builder()
                .fieldSeparator(separator.charAt(0))
                .trimWhitespacesAroundQuotes(handler.isSpaced)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(MAX_BUFFER_SIZE)
                .build(handler, text);
    }

    /**
     * Rejects a file that ends inside a quoted cell, which FastCSV accepts. To detect this, an empty line is appended
     * to the text before parsing. That line becomes an empty last row, unless it falls inside an unclosed quote.
     */
    private static void requireClosed(Row last) throws InvalidFileException {
        int open = last.cells().size() - 1;
        if (!last.cell(open).isEmpty()) {
            String before = String.join(",", last.cells().subList(0, open)) + ",";
            throw new InvalidFileException(
                    Fault.UNCLOSED, last.line() + (int) before.lines().count() - 1);
        }
    }

    private static final class RowHandler extends AbstractBaseCsvCallbackHandler<Row> {
        private final boolean isSpaced;
        private final List<String> cells = new ArrayList<>();
        private final List<Integer> quotedColumns = new ArrayList<>();

        private long rowLength;

        RowHandler(boolean isSpaced) {
            this.isSpaced = isSpaced;
        }

        /** Explains why parsing has stopped in the current row. */
        InvalidFileException fault(CsvParseException failure) {
            int line = (int) getStartingLineNumber();
            if (cells.size() > FileLimits.MAX_COLUMNS) {
                return new InvalidFileException(Fault.TOO_WIDE, line, FileLimits.MAX_COLUMNS);
            }
            boolean isBufferFull = (failure.getMessage() + failure.getCause()).contains("maximum buffer size");
            return isBufferFull || rowLength > FileLimits.MAX_ENTRY_BYTES
                    ? FileLimits.entryTooLarge(line)
                    : new InvalidFileException(Fault.UNCLOSED, line);
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean isQuoted) {
            rowLength += length;
            if (rowLength > FileLimits.MAX_ENTRY_BYTES || cells.size() > FileLimits.MAX_COLUMNS) {
                throw new CsvParseException("oversized row");
            }
            String cell = new String(buffer, offset, length);
            cells.add(isSpaced && index > 0 && !isQuoted && cell.startsWith(" ") ? cell.substring(1) : cell);
            if (isQuoted) {
                quotedColumns.add(index);
            }
        }

        @Override
        protected Row buildRecord() {
            Row row = new Row((int) getStartingLineNumber(), List.copyOf(cells), List.copyOf(quotedColumns));
            rowLength = 0;
            cells.clear();
            quotedColumns.clear();
            return row;
        }
    }
}
