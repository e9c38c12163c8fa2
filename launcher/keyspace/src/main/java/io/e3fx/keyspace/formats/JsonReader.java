package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.NestedKeys.Scalar;
import io.e3fx.keyspace.syntax.Formats;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads keys from a flat or nested JSON object, or from a dump. Numbers and booleans keep their text. Stateless. */
final class JsonReader {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            // .NET allows both in its settings files.
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            // The table of names would keep the file's keys in memory.
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Formats.MAX_DEPTH)
                    .maxStringLength(FileLimits.MAX_ENTRY_BYTES)
                    .maxNameLength(FileLimits.MAX_ENTRY_BYTES)
                    .maxNumberLength(FileLimits.MAX_ENTRY_BYTES)
                    .build())
            .build();

    @FunctionalInterface
    interface Pass {
        void run(JsonParser in) throws InvalidFileException;
    }

    private JsonReader() {}

    static void read(TextFile text, char separator, EntryCollector entries) throws InvalidFileException {
        JsonShape.Outline outline = new JsonShape.Outline();
        parse(text, outline::read);
        JsonShape shape = outline.shape();
        switch (shape) {
            case KEYS -> {
                entries.beginFlat();
                parse(text, in -> readKeys(in, new NestedKeys(separator, entries, entries)));
            }
            case EXPORT, RANGE, DBX, ENTRIES -> DumpReader.read(text, shape, entries);
            case V2_RESPONSE -> throw new InvalidFileException(Fault.V2_RESPONSE);
            case OTHER -> throw new InvalidFileException(Fault.NO_NAMES);
        }
    }

    /** Runs a pass over the text, and reports the parser's errors as faults of the file. */
    static void parse(TextFile text, Pass pass) throws InvalidFileException {
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), text.open())) {
            try {
                pass.run(in);
            } catch (StreamConstraintsException _) {
                throw in.streamReadContext().getNestingDepth() > Formats.MAX_DEPTH
                        ? new InvalidFileException(Fault.TOO_DEEP, Formats.MAX_DEPTH)
                        : FileLimits.entryTooLarge(in.currentLocation().getLineNr());
            }
        } catch (JacksonException e) {
            throw UserFiles.syntaxError(Formats.invalid(e));
        }
    }

    private static void readKeys(JsonParser in, NestedKeys keys) throws InvalidFileException {
        boolean isDone = false;
        for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
            if (isDone) {
                int column = in.currentTokenLocation().getColumnNr();
                throw new InvalidFileException(
                        Fault.SYNTAX, line(in), column, "Unexpected content after the top-level value");
            }
            switch (token) {
                case PROPERTY_NAME -> keys.name(in.currentName(), line(in));
                case START_OBJECT, START_ARRAY -> keys.start(token == JsonToken.START_ARRAY, line(in));
                case END_OBJECT, END_ARRAY -> keys.end();
                case VALUE_STRING -> keys.scalar(Scalar.STRING, in.getString(), line(in));
                case VALUE_NULL -> keys.scalar(Scalar.NULL, "", line(in));
                default -> keys.scalar(Scalar.LITERAL, in.getString(), line(in));
            }
            isDone = in.streamReadContext().inRoot();
        }
    }

    static int line(JsonParser in) {
        return in.currentTokenLocation().getLineNr();
    }
}
