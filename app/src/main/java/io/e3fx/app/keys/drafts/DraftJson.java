package io.e3fx.app.keys.drafts;

import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.Format1;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.ui.diff.MergeProgress;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.Optional;

/**
 * Converts a draft to and from JSON that contains only ASCII. Binary data is base64-encoded, in a field whose name ends
 * in {@code Base64}.
 */
final class DraftJson {

    private static final int VERSION = 2;

    /** The format of a draft with a merge by field, which earlier releases would resume wrongly. It has no new fields. */
    private static final int FIELD_MERGE_VERSION = 3;

    /** The format of a draft that records its connection. */
    private static final int ORIGIN_VERSION = 4;

    /** The format of a draft that is not edited in UTF-8. Earlier releases would save its text in the wrong charset. */
    private static final int CHARSET_VERSION = 5;

    private static final String BASE64 = "Base64";

    private DraftJson() {}

    static String render(Draft draft) {
        boolean isByField =
                draft.merge().filter(merge -> merge.progress().isByField()).isPresent();
        JsonObject json = header(draft, isByField)
                .withAll(json("key", draft.key().bytes()))
                .with("separator", draft.key().separator())
                .with("own", draft.key().isOwnKey())
                .withAll(json(draft.base(), Names.BASE))
                .withAll(json("text", draft.text()))
                .withAll(draft.merge()
                        .map(merge -> json(merge.theirs(), Names.THEIRS))
                        .orElse(JsonObject.EMPTY))
                .with("merged", draft.merge().map(merge -> merge.progress().text()))
                .with("conflicts", draft.merge().map(merge -> merge.progress().encodeRanges()));
        return JsonStyle.ASCII.write(json.withoutNulls());
    }

    private static JsonObject header(Draft draft, boolean isByField) {
        Origin origin = draft.origin();
        boolean isUtf8 = draft.encoding().equals(Draft.Encoding.UTF_8);
        if (isUtf8 && origin.equals(Origin.NONE)) {
            return JsonObject.EMPTY.with("version", isByField ? FIELD_MERGE_VERSION : VERSION);
        }
        JsonObject header = JsonObject.EMPTY
                .with("version", isUtf8 ? ORIGIN_VERSION : CHARSET_VERSION)
                .with("connection", origin.name())
                .with("addresses", Address.texts(origin.addresses()))
                .with("mergesByField", isByField);
        if (isUtf8) {
            return header;
        }
        return header.with("charset", draft.encoding().charset().name())
                .with("lacksCharacter", draft.encoding().lacksCharacter());
    }

    /**
     * Parses a draft in format version 1 to 5. For a corrupt draft, throws an IOException, an IllegalArgumentException
     * or a DateTimeException.
     */
    static Draft parse(String text) throws IOException {
        JsonObject json = JsonObject.parse(text);
        long version = json.number("version");
        if (version < 1 || version > CHARSET_VERSION) {
            throw new IOException("unknown draft format");
        }
        boolean isByField = version == FIELD_MERGE_VERSION || json.isTrue("mergesByField");
        Origin origin = new Origin(json.text("connection"), Address.ofTexts(json.texts("addresses")));
        Optional<UnfinishedMerge> merge = json.get("merged", String.class)
                .map(merged -> new UnfinishedMerge(
                        node(json, Names.THEIRS),
                        MergeProgress.parse(merged, json.require("conflicts", String.class), isByField)));
        Draft.Encoding encoding = json.get("charset", String.class)
                .map(name -> new Draft.Encoding(Charset.forName(name), json.isTrue("lacksCharacter")))
                .orElse(Draft.Encoding.UTF_8);
        return new Draft(node(json, Names.BASE), bytes(json, "text"), merge, origin, encoding);
    }

    /** The JSON field names for one version of the key: the draft's base, or a concurrent change. */
    private record Names(String value, String modRevision, String createRevision, String expiration, String lease) {
        static final Names BASE = new Names("base", "modifiedIndex", "createdIndex", "expiration", "lease");
        static final Names THEIRS =
                new Names("theirs", "theirModifiedIndex", "theirCreatedIndex", "theirExpiration", "theirLease");
    }

    private static JsonObject json(KeyRow node, Names names) {
        return json(names.value(), node.value().orElse(Bytes.EMPTY))
                .with(names.modRevision(), node.modRevision())
                .with(names.createRevision(), node.createRevision())
                .with(names.expiration(), node.expiration())
                .with(names.lease(), node.lease() == 0 ? JsonObject.NULL : node.lease());
    }

    private static KeyRow node(JsonObject json, Names names) {
        return new KeyRow(
                key(json),
                new KeyEntry(
                        key(json).key(),
                        Optional.of(bytes(json, names.value())),
                        json.get(names.expiration(), String.class).map(Instant::parse),
                        Optional.empty(),
                        json.require(names.modRevision(), Long.class),
                        json.require(names.createRevision(), Long.class),
                        json.get(names.lease(), Long.class).orElse(0L),
                        0));
    }

    private static JsonObject json(String name, Bytes value) {
        return value.isText()
                ? JsonObject.EMPTY.with(name, value.text())
                : JsonObject.EMPTY.with(name + BASE64, value.base64());
    }

    private static boolean isFormat1(JsonObject json) {
        return json.number("version") == 1;
    }

    private static Bytes bytes(JsonObject json, String name) {
        if (isFormat1(json)) {
            return Format1.value(json.require(name, String.class));
        }
        return json.get(name, String.class)
                .map(Bytes::of)
                .orElseGet(() -> Bytes.ofBase64(json.require(name + BASE64, String.class)));
    }

    private static TreePath key(JsonObject json) {
        if (isFormat1(json)) {
            return Format1.key(json.require("key", String.class));
        }
        if (json.text("separator").length() != 1) {
            throw new IllegalArgumentException("invalid separator");
        }
        return new TreePath(bytes(json, "key"), json.text("separator").charAt(0), json.require("own", Boolean.class));
    }
}
