package io.e3fx.app.editor;

import io.e3fx.app.compare.MergeProgress;
import io.e3fx.app.session.Format1;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.io.StringWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** A draft as JSON in ASCII. Binary data is in base64, in a field whose name ends in {@code Base64}. Thread-safe. */
final class DraftJson {

    private static final int VERSION = 2;
    private static final String BASE64 = "Base64";

    private final JsonFactory json =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    String render(Draft draft) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = json.createGenerator(ObjectWriteContext.empty(), text)) {
            out.writeStartObject();
            out.writeNumberProperty("version", VERSION);
            write(out, "key", draft.key().bytes());
            out.writeStringProperty("separator", String.valueOf(draft.key().separator()));
            out.writeBooleanProperty("own", draft.key().isOwn());
            writeNode(out, draft.base(), Names.BASE);
            write(out, "text", draft.text());
            draft.merge().ifPresent(merge -> {
                writeNode(out, merge.theirs(), Names.THEIRS);
                out.writeStringProperty("merged", merge.progress().text());
                out.writeStringProperty("conflicts", merge.progress().conflicts());
            });
            out.writeEndObject();
        }
        return text.toString();
    }

    /**
     * What {@link #render} gave.
     *
     * @throws IllegalArgumentException if it is not that, as some of the exceptions of JSON and of times are not
     */
    Draft parse(String text) {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser in = json.createParser(ObjectReadContext.empty(), text)) {
            require(in.nextToken() == JsonToken.START_OBJECT);
            while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = in.currentName();
                require(in.nextToken().isScalarValue());
                fields.put(name, in.getString());
            }
            require(in.currentToken() == JsonToken.END_OBJECT);
        }
        require(isFormat1(fields) || field(fields, "version").equals(String.valueOf(VERSION)));
        Optional<UnfinishedMerge> merge = fields.containsKey("merged")
                ? Optional.of(new UnfinishedMerge(
                        node(fields, Names.THEIRS),
                        MergeProgress.parse(field(fields, "merged"), field(fields, "conflicts"))))
                : Optional.empty();
        return new Draft(node(fields, Names.BASE), bytes(fields, "text"), merge);
    }

    /** What the parts of a node are called. */
    private record Names(String value, String modRevision, String createRevision, String expiration, String lease) {
        static final Names BASE = new Names("base", "modifiedIndex", "createdIndex", "expiration", "lease");
        static final Names THEIRS =
                new Names("theirs", "theirModifiedIndex", "theirCreatedIndex", "theirExpiration", "theirLease");
    }

    private static void writeNode(JsonGenerator out, KeyNode node, Names names) {
        write(out, names.value(), node.value().orElse(Bytes.EMPTY));
        out.writeNumberProperty(names.modRevision(), node.modRevision());
        out.writeNumberProperty(names.createRevision(), node.createRevision());
        node.expiration().ifPresent(time -> out.writeStringProperty(names.expiration(), time.toString()));
        if (node.lease() != 0) {
            out.writeNumberProperty(names.lease(), node.lease());
        }
    }

    private static KeyNode node(Map<String, String> fields, Names names) {
        return new KeyNode(
                key(fields),
                Optional.of(bytes(fields, names.value())),
                false,
                Optional.ofNullable(fields.get(names.expiration())).map(Instant::parse),
                Optional.empty(),
                List.of(),
                Long.parseLong(field(fields, names.modRevision())),
                Long.parseLong(field(fields, names.createRevision())),
                Long.parseLong(fields.getOrDefault(names.lease(), "0")),
                0);
    }

    private static void write(JsonGenerator out, String name, Bytes value) {
        if (value.isText()) {
            out.writeStringProperty(name, value.text());
        } else {
            out.writeStringProperty(name + BASE64, value.base64());
        }
    }

    private static boolean isFormat1(Map<String, String> fields) {
        return field(fields, "version").equals("1");
    }

    private static Bytes bytes(Map<String, String> fields, String name) {
        if (isFormat1(fields)) {
            return Format1.value(field(fields, name));
        }
        return fields.containsKey(name) ? Bytes.of(field(fields, name)) : Bytes.ofBase64(field(fields, name + BASE64));
    }

    private static Key key(Map<String, String> fields) {
        if (isFormat1(fields)) {
            return Format1.key(field(fields, "key"));
        }
        String separator = field(fields, "separator");
        require(separator.length() == 1);
        return new Key(bytes(fields, "key"), separator.charAt(0), Boolean.parseBoolean(field(fields, "own")));
    }

    private static String field(Map<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no " + name);
        }
        return value;
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException("not a draft");
        }
    }
}
