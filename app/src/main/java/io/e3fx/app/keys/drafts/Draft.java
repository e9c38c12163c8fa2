package io.e3fx.app.keys.drafts;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * An unsaved edit of a value. Immutable.
 *
 * @param base the key as it was read when editing began
 * @param text the edited value
 * @param merge the unfinished merge with a concurrent change, if any
 * @param origin the connection in which it was typed; set when it is stored
 */
public record Draft(KeyRow base, Bytes text, Optional<UnfinishedMerge> merge, Origin origin, Encoding encoding) {

    /**
     * The charset in which a draft is edited.
     *
     * @param lacksCharacter whether the charset lacks a character that was typed. The draft's text is then in UTF-8, and
     *     must not be written to the key
     */
    public record Encoding(Charset charset, boolean lacksCharacter) {
        static final Encoding UTF_8 = new Encoding(StandardCharsets.UTF_8, false);
    }

    private static final int BYTES_PER_CHARACTER = 2;

    /** A connection has at most one draft of a key. */
    public record Id(Origin origin, TreePath key) {}

    public Draft(KeyRow base, Bytes text, Optional<UnfinishedMerge> merge) {
        this(base, text, merge, Origin.NONE, Encoding.UTF_8);
    }

    Draft withoutMerge() {
        return new Draft(base, text, Optional.empty(), origin, encoding);
    }

    public Draft with(Origin other) {
        return new Draft(base, text, merge, other, encoding);
    }

    public Draft with(Encoding other) {
        return new Draft(base, text, merge, origin, other);
    }

    /** The value on which the draft is based, in UTF-8 if it is text. */
    public Bytes readableBase() {
        return EncodedText.toUtf8(base.value().orElse(Bytes.EMPTY), encoding.charset());
    }

    /** The edited value, in UTF-8 if it is text. */
    public Bytes readableText() {
        return encoding.lacksCharacter() ? text : EncodedText.toUtf8(text, encoding.charset());
    }

    public Draft at(TreePath path) {
        return new Draft(new KeyRow(path, base.entry()), text, merge, origin, encoding);
    }

    public Id id() {
        return new Id(origin, key());
    }

    public TreePath key() {
        return base.path();
    }

    /** The approximate size in memory. */
    public long bytes() {
        return (long) BYTES_PER_CHARACTER
                * (key().bytes().size()
                        + base.value().map(Bytes::size).orElse(0)
                        + text.size()
                        + merge.map(UnfinishedMerge::characters).orElse(0));
    }
}
