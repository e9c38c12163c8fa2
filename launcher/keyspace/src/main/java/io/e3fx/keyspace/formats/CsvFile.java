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
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads and writes keys as CSV: a header row, then one row per key. A cell that a spreadsheet would treat as a formula
 * gets a leading apostrophe, which is removed on import. Binary values are base64-encoded and marked in the encoding
 * column. Stateless.
 */
final class CsvFile {

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String BASE64 = "base64";
    private static final List<String> COLUMNS = List.of("key", "value", "ttl", "encoding");

    /**
     * The supported cell separators. If the header row has a space after its comma or semicolon, the space is part of
     * the separator.
     */
    private static final List<String> SEPARATORS = List.of(", ", ",", "; ", ";", "\t");

    /** Matches a formula, including one that is already escaped with leading apostrophes. */
    private static final Pattern FORMULA =
            Pattern.compile("'*+[=+\\-@\\t\\r\uFF1D\uFF0B\uFF0D\uFF20].*", Pattern.DOTALL);

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F]");

    /** The longest lease that etcd grants. */
    private static final long MAX_TTL_SECONDS = 9_000_000_000L;

    private CsvFile() {}

    /** Writes the table after a byte-order mark, without which spreadsheets do not detect UTF-8. */
    static void write(Iterable<FileEntry> entries, Writer out) throws IOException {
        out.append(BYTE_ORDER_MARK).append(String.join(",", COLUMNS)).append('\n');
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
        String safe = FORMULA.matcher(text).matches() ? "'" + text : text;
        return '"' + safe.replace("\"", "\"\"") + '"';
    }

    private static String text(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).matches() ? cell.substring(1) : cell;
    }

    /**
     * Reads a table whose header has at least the columns {@code key} and {@code value}. Ignores rows above the header.
     */
    static void read(TextFile text, EntryCollector entries) throws IOException, InvalidFileException {
        String separator = separator(text).orElseThrow(() -> new InvalidFileException(Fault.NO_COLUMNS));
        RowHandler handler = new RowHandler(separator.length() > 1);
        try (CsvReader<Row> table = table(text.open("\n\n"), separator, handler)) {
            List<String> names = List.of();
            for (Iterator<Row> rows = table.iterator(); rows.hasNext(); ) {
                Row row = rows.next();
                if (!rows.hasNext()) {
                    requireClosed(row);
                } else if (areColumns(names)) {
                    read(names, row, entries);
                } else {
                    names = row.cells().stream().map(CsvFile::column).toList();
                }
            }
            if (!areColumns(names)) {
                throw new InvalidFileException(Fault.NO_COLUMNS);
            }
            if (names.equals(COLUMNS)) {
                entries.beginFlat();
            }
        } catch (CsvParseException _) {
            throw new InvalidFileException(Fault.UNCLOSED, handler.buildRecord().line());
        }
    }

    static boolean hasHeader(TextFile text) throws IOException {
        return separator(text).isPresent();
    }

    /** Finds the header row and returns the cell separator that it uses; empty if the file has no header row. */
    private static Optional<String> separator(TextFile text) throws IOException {
        try (BufferedReader in = text.open()) {
            return in.lines()
                    .flatMap(line -> SEPARATORS.stream().filter(separator -> isHeader(line, separator)))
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

    private static void read(List<String> names, Row row, EntryCollector entries) throws InvalidFileException {

        String name = text(row.cell(names.indexOf("key")));
        boolean isQuotedKey = row.isQuotedKey(names.indexOf("key"));
        if (!isQuotedKey && row.cells().stream().allMatch(String::isBlank)) {
            return;
        }
        int count = row.cells().size();
        boolean hasMore = count > names.size()
                && !row.cells().subList(names.size(), count).stream().allMatch(String::isBlank);
        if ((name.isEmpty() && !isQuotedKey) || hasMore || count <= names.indexOf("value")) {
            throw new InvalidFileException(Fault.CELLS, row.line());
        }
        Bytes value = value(row, text(row.cell(names.indexOf("value"))), row.cell(names.indexOf("encoding")));
        entries.add(
                new FileEntry(
                        Bytes.of(name),
                        value,
                        parseTtl(row, row.cell(names.indexOf("ttl")).strip())),
                row.line());
    }

    private static Bytes value(Row row, String cell, String encoding) throws InvalidFileException {
        return switch (column(encoding)) {
            case BASE64 -> JsonFile.base64(cell, row.line());
            case "", "text", "utf-8", "utf8" -> Bytes.of(cell);
            default -> throw new InvalidFileException(Fault.VALUE_ENCODING, row.line(), encoding);
        };
    }

    private static Optional<Duration> parseTtl(Row row, String cell) throws InvalidFileException {
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        try {
            // Parse the TTL as a decimal, because spreadsheets may write 60 as 60.0 or 6E+01.
            long seconds = new BigDecimal(cell).longValueExact();
            if (seconds > 0 && seconds <= MAX_TTL_SECONDS) {
                return Optional.of(Duration.ofSeconds(seconds));
            }
        } catch (ArithmeticException | NumberFormatException _) {
            // The invalid TTL is reported below.
        }
        throw new InvalidFileException(Fault.TTL, row.line(), cell);
    }

    /** A table row, which may span several lines of text. */
    private record Row(int line, List<String> cells, List<Integer> quotedColumns) {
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
                .allowExtraCharsAfterClosingQuote(false)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(Integer.MAX_VALUE)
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

        RowHandler(boolean isSpaced) {
            this.isSpaced = isSpaced;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean isQuoted) {
            String cell = new String(buffer, offset, length);
            cells.add(isSpaced && index > 0 && !isQuoted && cell.startsWith(" ") ? cell.substring(1) : cell);
            if (isQuoted) {
                quotedColumns.add(index);
            }
        }

        @Override
        protected Row buildRecord() {
            Row row = new Row((int) getStartingLineNumber(), List.copyOf(cells), List.copyOf(quotedColumns));
            cells.clear();
            quotedColumns.clear();
            return row;
        }
    }
}
