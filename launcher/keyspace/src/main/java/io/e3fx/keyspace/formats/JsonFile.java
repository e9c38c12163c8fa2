package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/** Nested JSON, flat JSON, and the output of {@code etcdctl get -w json}. They share one reader. Stateless. */
abstract class JsonFile implements FormatDefinition {

    /** After a failure, Jackson must not close the open brackets, or a part of the keys would look complete. */
    private static final JsonFactory FACTORY =
            JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_CONTENT).build();

    private JsonFile() {}

    static final class Tree extends JsonFile {
        @Override
        public String name() {
            return "nested-json";
        }

        @Override
        public List<String> extensions() {
            return List.of("json");
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.OFFERS_FULL_NAMES, Trait.TREE, Trait.LISTS);
        }

        @Override
        public void write(Output keys, Writer out) throws IOException {
            writeObject(out, json -> new Nested(json).write(keys.items(), keys.top(), keys.separator()));
        }
    }

    static final class Flat extends JsonFile {
        @Override
        public String name() {
            return "flat-json";
        }

        @Override
        public List<String> extensions() {
            return List.of("json");
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.OFFERS_FULL_NAMES);
        }

        @Override
        public void write(Output keys, Writer out) throws IOException {
            writeObject(
                    out,
                    json -> keys.entries()
                            .forEach(entry -> json.writeStringProperty(
                                    entry.name().text(), entry.value().text())));
        }
    }

    static final class Etcdctl extends JsonFile {
        @Override
        public String name() {
            return "etcdctl";
        }

        @Override
        public List<String> extensions() {
            return List.of("json");
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.ONLY_FULL_NAMES, Trait.BINARY_VALUES, Trait.BINARY_NAMES);
        }

        @Override
        public void write(Output keys, Writer out) throws IOException {
            writeEtcdctl(keys.entries(), out);
        }
    }

    @Override
    public void read(TextFile text, char separator, EntryCollector entries) throws IOException, InvalidFileException {
        if (!KeyFiles.startsLikeJson(text) && KeyFiles.isScript(text)) {
            throw new InvalidFileException(Fault.SCRIPT);
        }
        JsonReader.read(KeyFiles.checked(text, entries), separator, entries);
    }

    @Override
    public Claim claim(Sample sample) throws IOException {
        return KeyFiles.startsLikeJson(sample.text()) ? Claim.CERTAIN : Claim.NONE;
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
        public void name(String name) {
            out.writeName(name);
        }

        @Override
        public void value(Bytes value) {
            out.writeString(value.text());
        }

        @Override
        public void start(boolean isList) {
            var _ = isList ? out.writeStartArray() : out.writeStartObject();
        }

        @Override
        public void end(boolean isList) {
            var _ = isList ? out.writeEndArray() : out.writeEndObject();
        }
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
