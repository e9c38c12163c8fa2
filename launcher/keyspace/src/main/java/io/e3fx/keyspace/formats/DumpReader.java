package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.Base64Evidence.Verdict;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads JSON that lists keys as {@link DumpEntry} objects. Most such files do not say whether they are base64, and
 * people decode parts of them with jq. So the first pass decides that for all keys and for all values, and rejects the
 * file if it is in doubt. The second pass collects the entries. Confined to one thread.
 */
final class DumpReader {

    private final JsonShape shape;
    private final EntryCollector entries;
    private final Base64Evidence keys = new Base64Evidence();
    private final Base64Evidence values = new Base64Evidence();
    private final Set<String> ignoredFields = new HashSet<>();
    private boolean hasRevisions;
    private boolean isConsul;
    private boolean hasEntry;
    private boolean hasValue;
    private boolean lacksValues;
    private int rangeCount;
    private boolean hasMore;

    @FunctionalInterface
    private interface Visitor {
        void visit(DumpEntry entry) throws InvalidFileException;
    }

    private DumpReader(JsonShape shape, EntryCollector entries) {
        this.shape = shape;
        this.entries = entries;
    }

    static void read(TextFile text, JsonShape shape, EntryCollector entries) throws InvalidFileException {
        DumpReader reader = new DumpReader(shape, entries);
        JsonReader.parse(text, in -> reader.visit(in, reader::inspect));
        boolean areKeysEncoded = reader.areKeysEncoded();
        if (reader.lacksValues) {
            if (!areKeysEncoded && !reader.isFromStore()) {
                throw new InvalidFileException(Fault.KEYS_ONLY);
            }
            entries.addLoss(Loss.KEYS_ONLY, "");
        }
        boolean areValuesEncoded = reader.areValuesEncoded(areKeysEncoded);
        JsonReader.parse(text, in -> reader.visit(in, entry -> reader.add(entry, areKeysEncoded, areValuesEncoded)));
        entries.endDump(reader.rangeCount, reader.hasMore);
    }

    private void visit(JsonParser in, Visitor visitor) throws InvalidFileException {
        while (in.nextToken() != null) {
            if (in.isExpectedStartArrayToken()) {
                visitArray(in, visitor);
            } else if (shape == JsonShape.ENTRIES) {
                visitEntry(in, visitor);
            } else {
                visitEnvelope(in, visitor);
            }
        }
        endPage();
    }

    private void visitEnvelope(JsonParser in, Visitor visitor) throws InvalidFileException {
        int count = 0;
        hasMore = false;
        for (; in.nextValue() != JsonToken.END_OBJECT; in.skipChildren()) {
            switch (in.currentName()) {
                case "kvs" -> {
                    entries.beginRangeResponse();
                    visitArray(in, visitor);
                }
                case "entries" -> visitArray(in, visitor);
                case "count" -> count = in.getValueAsInt();
                case "more" -> hasMore = in.getValueAsBoolean();
                case "version" -> {
                    if (!in.getString().equals("1")) {
                        throw new InvalidFileException(Fault.DBX_VERSION, in.getString());
                    }
                }
                default -> {}
            }
        }
        // Of several pages, the first one counts the whole range.
        rangeCount = Math.max(rangeCount, count);
        if (count > 0 && !hasEntry) {
            throw new InvalidFileException(Fault.KEYS_ONLY);
        }
        endPage();
    }

    private void visitArray(JsonParser in, Visitor visitor) throws InvalidFileException {
        if (in.isExpectedStartArrayToken()) {
            while (in.nextToken() != JsonToken.END_ARRAY) {
                visitEntry(in, visitor);
            }
        }
    }

    private void visitEntry(JsonParser in, Visitor visitor) throws InvalidFileException {
        DumpEntry entry = new DumpEntry(in);
        hasEntry = true;
        hasValue |= entry.value.isPresent();
        visitor.visit(entry);
    }

    /** etcd omits an empty value, so only the lack of all values suggests that they were not requested. */
    private void endPage() throws InvalidFileException {
        lacksValues |= hasEntry && !hasValue;
        hasEntry = false;
        hasValue = false;
    }

    private void inspect(DumpEntry entry) {
        hasRevisions |= entry.hasRevision;
        isConsul |= entry.hasFlags;
        if (entry.key.encoding().isEmpty()) {
            keys.add(entry.key.data(), entry.line);
        }
        entry.value
                .filter(value -> value.encoding().isEmpty())
                .ifPresent(value -> values.add(value.data(), entry.line));
    }

    /** Whether the entries came from a store, which omits empty values and may have encoded everything. */
    private boolean isFromStore() {
        return hasRevisions || isConsul || shape != JsonShape.ENTRIES;
    }

    private boolean areKeysEncoded() throws InvalidFileException {
        if (isConsul) {
            return false;
        }
        boolean hasTextValues = values.verdict() == Verdict.TEXT;
        return switch (keys.verdict()) {
            case EMPTY, TEXT -> false;
            case CLEAR -> true;
            case WORDS -> isExport() || unless(isFromStore() && !hasTextValues, false, Fault.UNCLEAR_KEYS, keys);
            case POSSIBLE -> !hasTextValues && unless(!isFromStore(), true, Fault.UNCLEAR_KEYS, keys);
            case MIXED -> throw new InvalidFileException(Fault.UNCLEAR_KEYS, keys.line());
        };
    }

    /** Values must be encoded like their keys, except in Consul, which encodes only values. */
    private boolean areValuesEncoded(boolean areKeysEncoded) throws InvalidFileException {
        boolean isExpected = areKeysEncoded || isConsul;
        return switch (values.verdict()) {
            case EMPTY -> false;
            case TEXT, MIXED -> unless(isExpected, false, Fault.UNCLEAR_VALUES, values);
            case WORDS -> (areKeysEncoded && isExport()) || unless(isExpected, false, Fault.UNCLEAR_VALUES, values);
            case POSSIBLE, CLEAR -> unless(!isExpected, true, Fault.UNCLEAR_VALUES, values);
        };
    }

    /** Whether the file has exactly the fields of e3fx's own export, which is always base64. */
    private boolean isExport() {
        return shape == JsonShape.EXPORT;
    }

    private static boolean unless(boolean isInDoubt, boolean isEncoded, Fault fault, Base64Evidence evidence)
            throws InvalidFileException {
        if (isInDoubt) {
            throw new InvalidFileException(fault, evidence.line());
        }
        return isEncoded;
    }

    private void add(DumpEntry entry, boolean areKeysEncoded, boolean areValuesEncoded) throws InvalidFileException {
        for (String field : entry.ignoredFields) {
            if (ignoredFields.size() < FileLimits.MAX_IGNORED_FIELDS && ignoredFields.add(field)) {
                entries.skip(Loss.FIELD, field);
            }
        }
        Bytes key = decode(entry.key, areKeysEncoded, entry.line);
        if (entry.value.isEmpty() && !areKeysEncoded && !isFromStore()) {
            entries.skip(Loss.NO_VALUE, key.text());
            return;
        }
        Bytes value = entry.value.isPresent() ? decode(entry.value.get(), areValuesEncoded, entry.line) : Bytes.EMPTY;
        entries.add(new FileEntry(key, value, CsvFile.parseTtl(entry.ttl, entry.line)), entry.hasLease, entry.line);
    }

    private static Bytes decode(DumpEntry.Text text, boolean isEncoded, int line) throws InvalidFileException {
        // jq's @base64d writes replacement characters for binary data, and for a value that etcd has omitted.
        if (text.encoding().isEmpty() && text.data().indexOf('\uFFFD') >= 0) {
            throw new InvalidFileException(Fault.LOST_BYTES, line);
        }
        return CsvFile.decode(
                text.data(), text.orDeclared(isEncoded ? "base64" : "text").encoding(), line);
    }
}
