package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import io.e3fx.app.formats.Format;
import io.e3fx.app.formats.Formats;
import io.e3fx.app.formats.Reformatted;
import io.e3fx.launcher.client.Bytes;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Keys in JSON: in objects, as names with their separators, or as {@code etcdctl get -w json} prints them. Stateless. */
final class JsonFile {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(FileLimits.MOST_CHARACTERS)
                    .maxNameLength(FileLimits.MOST_CHARACTERS)
                    .build())
            .build();

    private JsonFile() {}

    static String nested(List<FileEntry> entries, char separator) {
        return written(out -> write(NameTree.of(entries, separator), out));
    }

    static String flat(List<FileEntry> entries) {
        return written(out -> {
            out.writeStartObject();
            entries.forEach(entry ->
                    out.writeStringProperty(entry.name().text(), entry.value().text()));
            out.writeEndObject();
        });
    }

    static String etcdctl(List<FileEntry> entries) {
        return written(out -> {
            out.writeStartObject();
            out.writeArrayPropertyStart("kvs");
            for (FileEntry entry : entries) {
                out.writeStartObject();
                out.writeStringProperty("key", entry.name().base64());
                out.writeStringProperty("value", entry.value().base64());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeNumberProperty("count", entries.size());
            out.writeEndObject();
        });
    }

    private static String written(Consumer<JsonGenerator> content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            content.accept(out);
        }
        String compact = text.toString();
        return Formats.pretty(Format.JSON, compact) instanceof Reformatted.Done(String lines) ? lines + "\n" : compact;
    }

    private static void write(NameTree tree, JsonGenerator out) {
        switch (tree) {
            case NameTree.Leaf(Bytes value) -> out.writeString(value.text());
            case NameTree.Branch(var children) -> {
                out.writeStartObject();
                children.forEach((name, child) -> {
                    out.writeName(name);
                    write(child, out);
                });
                out.writeEndObject();
            }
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
