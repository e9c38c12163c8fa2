package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.Writer;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/** Reads and writes keys as nested JSON, flat JSON, or the output of {@code etcdctl get -w json}. Stateless. */
final class JsonFile {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(FileLimits.MAX_CHARACTERS)
                    .maxNameLength(FileLimits.MAX_CHARACTERS)
                    .build())
            .build();

    private JsonFile() {}

    static void writeNested(Iterable<FileEntry> entries, char separator, Writer text) {
        writeObject(text, out -> new Nested(out).write(entries, separator));
    }

    static void writeFlat(Iterable<FileEntry> entries, Writer text) {
        writeObject(
                text,
                out -> entries.forEach(entry -> out.writeStringProperty(
                        entry.name().text(), entry.value().text())));
    }

    static void writeEtcdctl(Iterable<FileEntry> entries, Writer text) {
        writeObject(text, out -> {
            int count = 0;
            out.writeArrayPropertyStart("kvs");
            for (FileEntry entry : entries) {
                out.writeStartObject();
                out.writeStringProperty("key", entry.name().base64());
                out.writeStringProperty("value", entry.value().base64());
                out.writeEndObject();
                count++;
            }
            out.writeEndArray();
            out.writeNumberProperty("count", count);
        });
    }

    private static void writeObject(Writer text, Consumer<JsonGenerator> properties) {
        ObjectWriteContext indented = new ObjectWriteContext.Base() {
            @Override
            public PrettyPrinter getPrettyPrinter() {
                DefaultIndenter lines = new DefaultIndenter("  ", "\n");
                return new DefaultPrettyPrinter(Separators.createDefaultInstance()
                                .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                                .withObjectEmptySeparator("")
                                .withArrayEmptySeparator(""))
                        .withObjectIndenter(lines)
                        .withArrayIndenter(lines);
            }
        };
        try (JsonGenerator out = FACTORY.createGenerator(indented, text)) {
            out.writeStartObject();
            properties.accept(out);
            out.writeEndObject();
            out.writeRaw('\n');
        }
    }

    private record Nested(JsonGenerator out) implements NestedWriter {
        @Override
        public void startDirectory(String name) {
            out.writeObjectPropertyStart(name);
        }

        @Override
        public void key(String name, Bytes value) {
            out.writeStringProperty(name, value.text());
        }

        @Override
        public void endDirectory() {
            out.writeEndObject();
        }
    }

    /**
     * Reads keys from a flat JSON object, a nested JSON object or etcdctl's JSON output. Numbers and booleans keep
     * their original text.
     */
    static void read(TextFile text, char separator, EntryCollector entries) throws InvalidFileException {

        try (JsonParser outline = FACTORY.createParser(ObjectReadContext.empty(), text.open());
                JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), text.open())) {
            in.nextToken();
            switch (JsonShape.of(outline)) {
                case KEYS -> readKeys(in, separator, entries);
                case ETCDCTL -> readRange(in, entries);
                case V2_RESPONSE -> throw new InvalidFileException(Fault.V2_RESPONSE);
                case CONSUL -> throw new InvalidFileException(Fault.CONSUL);
                case OTHER -> throw new InvalidFileException(Fault.NO_NAMES);
            }
        }
    }

    private static void readKeys(JsonParser in, char separator, EntryCollector entries) throws InvalidFileException {
        entries.beginFlat();
        while (in.nextValue() != JsonToken.END_OBJECT) {
            readValue(in, in.currentName(), separator, entries);
        }
    }

    private static void readValue(JsonParser in, String name, char separator, EntryCollector entries)
            throws InvalidFileException {
        switch (in.currentToken()) {
            case START_OBJECT -> {
                entries.beginDirectory(name);
                boolean isEmpty = true;
                while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                    isEmpty = false;
                    String child = name + separator + in.currentName();
                    in.nextToken();
                    readValue(in, child, separator, entries);
                }
                if (isEmpty) {
                    entries.addLoss(Loss.EMPTY_DIRECTORY, name);
                }
            }
            case START_ARRAY -> {
                in.skipChildren();
                entries.addLoss(Loss.LIST, name);
            }
            case VALUE_NULL -> entries.addLoss(Loss.NO_VALUE, name);
            default -> entries.add(new FileEntry(name, in.getString()), line(in));
        }
    }

    private static void readRange(JsonParser in, EntryCollector entries) throws InvalidFileException {

        int count = 0;
        while (in.nextValue() != JsonToken.END_OBJECT) {
            switch (in.currentName()) {
                case "kvs" -> {
                    while (in.nextToken() != JsonToken.END_ARRAY) {
                        readKeyValue(in, entries);
                    }
                }
                case "count" -> count = in.getValueAsInt();
                default -> in.skipChildren();
            }
        }
        entries.endRange(count);
    }

    private static void readKeyValue(JsonParser in, EntryCollector entries) throws InvalidFileException {
        int line = line(in);
        Bytes key = Bytes.EMPTY;
        Bytes value = Bytes.EMPTY;
        boolean hasLease = false;
        while (in.nextValue() != JsonToken.END_OBJECT) {
            // Treat null as empty. If the file was filtered with jq, it may have null for fields that etcd omitted.
            String text = in.currentToken() == JsonToken.VALUE_NULL ? "" : in.getString();
            switch (in.currentName()) {
                case "key" -> key = base64(text, line(in));
                case "value" -> value = base64(text, line(in));
                case "lease" -> hasLease = !text.isEmpty() && !text.equals("0");
                default -> {}
            }
        }
        if (key.isEmpty()) {
            throw new InvalidFileException(Fault.NO_NAME, line);
        }
        entries.add(new FileEntry(key, value), line);
        if (hasLease) {
            entries.addLoss(Loss.TTL, key.toString());
        }
    }

    private static int line(JsonParser in) {
        return in.currentTokenLocation().getLineNr();
    }

    /** Decodes base64, which may be wrapped over several lines. */
    static Bytes base64(String text, int line) throws InvalidFileException {
        try {
            return Bytes.ofBase64(text.replaceAll("\\s", ""));
        } catch (IllegalArgumentException _) {
            throw new InvalidFileException(Fault.BASE64, line);
        }
    }
}
