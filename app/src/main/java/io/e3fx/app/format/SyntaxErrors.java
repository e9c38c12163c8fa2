package io.e3fx.app.format;

import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import java.util.Optional;

/** Finds the syntax error of a stored value. Stateless. */
public final class SyntaxErrors {

    private SyntaxErrors() {}

    /** Returns the first error in the key's format. Plain text, a template and a repeated name are none. May be slow. */
    public static Optional<FormatCheck.Invalid> of(String name, String text) {
        if (text.isBlank() || Outline.of(name, text).isPresent()) {
            return Optional.empty();
        }
        KeyFormat key = new KeyFormat(Optional.empty(), text, name);
        FormatCheck check = key.check(key.detect(text, Format.PLAIN), text);
        return check instanceof FormatCheck.Invalid error ? Optional.of(error) : Optional.empty();
    }
}
