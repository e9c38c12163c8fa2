package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import io.e3fx.app.formats.Format;
import io.e3fx.launcher.client.Bytes;
import java.io.Writer;
import java.util.Optional;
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

/** Keys in JSON: in objects, as names with their separators, or as {@code etcdctl get -w json} prints them. Stateless. */
final class JsonFile {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(FileLimits.MOST_CHARACTERS)
                    .maxNameLength(FileLimits.MOST_CHARACTERS)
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

    /** Reads any of the three. A number or a truth value is the text that stands there. */
    static FileContents read(String text, char separator) throws UnfitFileException {
        Syntax.check(Format.JSON, text);
        EntryCollector entries = new EntryCollector();
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new UnfitFileException(Fault.NO_NAMES);
            }
            boolean isOfEtcdctl = false;
            while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = in.currentName();
                boolean isList = in.nextToken() == JsonToken.START_ARRAY;
                if (isList && name.equals("kvs")) {
                    isOfEtcdctl = true;
                    entries = new EntryCollector();
                    readPairs(in, entries);
                } else if (isOfEtcdctl) {
                    in.skipChildren();
                } else {
                    readValue(in, name, separator, entries);
                }
            }
            return isOfEtcdctl
                    ? new FileContents(entries.entries(), FileContents.Naming.WHOLE, entries.losses())
                    : new FileContents(entries.entries(), entries.losses());
        }
    }

    private static void readValue(JsonParser in, String name, char separator, EntryCollector entries)
            throws UnfitFileException {
        switch (in.currentToken()) {
            case START_OBJECT -> {
                boolean isEmpty = true;
                while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                    isEmpty = false;
                    String child = name + separator + in.currentName();
                    in.nextToken();
                    readValue(in, child, separator, entries);
                }
                if (isEmpty) {
                    entries.lose(Loss.EMPTY_DIRECTORY, name);
                }
            }
            case START_ARRAY -> {
                in.skipChildren();
                entries.lose(Loss.LIST, name);
            }
            case VALUE_NULL -> entries.lose(Loss.NO_VALUE, name);
            default -> entries.add(new FileEntry(name, in.getString()));
        }
    }

    private static void readPairs(JsonParser in, EntryCollector entries) throws UnfitFileException {
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (in.currentToken() != JsonToken.START_OBJECT) {
                throw new UnfitFileException(Fault.BASE64, "kvs");
            }
            Optional<Bytes> key = Optional.empty();
            Bytes value = Bytes.EMPTY;
            boolean hasLease = false;
            while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "key" -> key = Optional.of(bytes(in.getString(), name));
                    case "value" ->
                        value = bytes(in.getString(), key.map(Bytes::toString).orElse(name));
                    case "lease" -> hasLease = !in.getString().equals("0");
                    default -> in.skipChildren();
                }
            }
            FileEntry entry = new FileEntry(key.orElseThrow(() -> new UnfitFileException(Fault.BASE64, "kvs")), value);
            entries.add(entry);
            if (hasLease) {
                entries.lose(Loss.TIME, entry.name().toString());
            }
        }
    }

    static Bytes bytes(String base64, String name) throws UnfitFileException {
        try {
            return Bytes.ofBase64(base64.strip());
        } catch (IllegalArgumentException _) {
            throw new UnfitFileException(Fault.BASE64, name);
        }
    }
}
