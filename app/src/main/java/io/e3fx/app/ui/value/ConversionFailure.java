package io.e3fx.app.ui.value;

import io.e3fx.keyspace.syntax.FormatCheck;
import java.nio.charset.Charset;

/** The reason why a value could not be converted or reformatted. Immutable. */
sealed interface ConversionFailure {

    /** The value has a syntax error. */
    record Broken(FormatCheck.Invalid error) implements ConversionFailure {}

    /** The value cannot be reformatted, for the given reason. */
    record Impossible(FormatCheck.Reason reason) implements ConversionFailure {}

    /** The decoded bytes are not valid in this charset. */
    record InvalidText(Charset charset) implements ConversionFailure {}

    /** The encoded data is corrupt or too large. */
    record Corrupt() implements ConversionFailure {}

    /** The typed text is not valid hex or base64. */
    record InvalidInput() implements ConversionFailure {}

    /** The value is no longer valid base64. */
    record InvalidBase64() implements ConversionFailure {}

    /** The user tried to comment lines in a format that has no comments. */
    record NoComments() implements ConversionFailure {}

    /** The user typed in a view that cannot be converted back to the value. */
    record ReadOnlyView() implements ConversionFailure {}
}
