package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.ui.value.KeyViews.View;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import java.nio.charset.Charset;
import java.util.Optional;

/** Something that changes a {@link ValueState}. Immutable. */
sealed interface ValueInput {

    /** A value is shown from the start, with the format and the view that were selected for its key. */
    record Opened(ValueState.Value value, Optional<Format> format, Optional<View> view) implements ValueInput {}

    /** The shown key has another value, which the user has not typed here. */
    record Replaced(ValueState.Value value) implements ValueInput {}

    /** The same bytes have another revision or name, or would replace another value. */
    record Relabelled(ValueState.Value value) implements ValueInput {}

    /** The attempt to decrypt the value has ended. */
    record Decrypted(ByteKind kind, boolean isOpening) implements ValueInput {}

    record EditingSet(boolean mayType) implements ValueInput {}

    /** The text was edited. The content is absent if that text cannot be converted to bytes. */
    record Typed(Optional<EncodedText> content) implements ValueInput {}

    record FormatSelected(Optional<Format> format, boolean formatsJson) implements ValueInput {}

    /** The user has selected a display mode, to which the key then returns. */
    record ViewSelected(Display display, Charset charset) implements ValueInput {}

    /** A command needs the value's own text. The selected view is not forgotten. */
    record TextNeeded(Display display) implements ValueInput {}

    record Disclosed(Disclosure disclosure) implements ValueInput {}

    /** A large value is being formatted, and its text is on the screen in this mode until then. */
    record Expanding(Display display) implements ValueInput {}

    /** The value's text in this mode is being put on the screen. */
    record Shown(Display display, Charset charset) implements ValueInput {}

    /** The value cannot be shown in this mode. */
    record Rejected(Display display, ConversionFailure failure) implements ValueInput {}

    /** A command has failed, or with an absent failure, starts again. */
    record Reported(Optional<ConversionFailure> failure) implements ValueInput {}

    record Analysed(ValueState.Facts facts, FormatCheck check) implements ValueInput {}
}
