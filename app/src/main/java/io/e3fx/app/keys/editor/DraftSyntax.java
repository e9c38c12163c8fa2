package io.e3fx.app.keys.editor;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.keyspace.syntax.Format;
import java.nio.charset.Charset;
import java.util.Optional;

/** The charset and the format that the user has selected for a key. Immutable. */
public record DraftSyntax(Charset charset, Optional<Format> format) {

    /** Returns the warning, if any, before the draft replaces its base. May be slow. */
    Optional<ValueWarning> warning(KeyNode base, Bytes draft) {
        Bytes before = EncodedText.toUtf8(base.value().orElse(Bytes.EMPTY), charset);
        return ValueWarning.of(base.path(), format, before, EncodedText.toUtf8(draft, charset));
    }
}
