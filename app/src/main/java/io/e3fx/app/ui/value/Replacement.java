package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.util.Optional;

/** Replaces all matches in a value that is not open, by the rules of the editor's Replace. Immutable. */
public record Replacement(String query, TimedPattern.Case caseRule, TimedPattern.Kind kind, String by) {

    public sealed interface Result {
        /** The new value. It still has the matches whose replacement could have corrupted JSON. */
        record Replaced(Bytes value, int skippedCount) implements Result {}

        record Unchanged(Reason reason) implements Result {}

        /** The replacement is invalid for every value. The message comes from its parser. */
        record Invalid(String message) implements Result {}
    }

    /** Why a value stays as it is. */
    public enum Reason {
        NO_MATCH,
        SAME,
        /** The value is binary, or text in a charset that has not been selected. */
        NOT_TEXT,
        /** The value is displayed decoded, so its matches have no place in the stored bytes. */
        DECODED,
        MISSING_CHARACTER,
        BREAKS_ESCAPE,
        LIMIT_EXCEEDED
    }

    /** Keeps the value's charset, its escapes and everything around the matches. May take seconds. */
    public Result in(Bytes value, Charset charset) {
        EncodedText stored = EncodedText.decode(value, charset).orElseGet(() -> EncodedText.of(value));
        if (stored.kind() != ByteKind.TEXT) {
            return new Result.Unchanged(stored.kind() == ByteKind.OTHER ? Reason.NOT_TEXT : Reason.DECODED);
        }
        // The JSON is not formatted, because the search of a cluster matches the stored spacing.
        Expansion readable =
                new Expansion(JsonEscapes.readable(stored.text()), Optional.empty(), JsonEscapes.of(stored.text()));
        Result result = in(stored, readable);
        // The query may spell out an escape.
        return result.equals(new Result.Unchanged(Reason.NO_MATCH))
                        && readable.escapes().isPresent()
                ? in(stored, Expansion.none(stored))
                : result;
    }

    private Result in(EncodedText stored, Expansion shown) {
        return switch (new TextSearch(query, caseRule, kind).replaceAll(shown.text(), by)) {
            case TextSearch.Result.Replaced done
            when done.count() > 0 -> encode(shown.store(done.text()), stored, done.skippedCount());
            case TextSearch.Result.Replaced done ->
                new Result.Unchanged(done.skippedCount() > 0 ? Reason.BREAKS_ESCAPE : Reason.NO_MATCH);
            case TextSearch.Result.Found _ -> new Result.Unchanged(Reason.NO_MATCH);
            case TextSearch.Result.InvalidPattern(String message) -> new Result.Invalid(message);
            case TextSearch.Result.LimitExceeded _ -> new Result.Unchanged(Reason.LIMIT_EXCEEDED);
        };
    }

    private static Result encode(String text, EncodedText stored, int skippedCount) {
        EncodedText replaced = EncodedText.encode(text, stored.charset());
        if (replaced.missingAt().isPresent()) {
            return new Result.Unchanged(Reason.MISSING_CHARACTER);
        }
        return replaced.bytes().equals(stored.bytes())
                ? new Result.Unchanged(Reason.SAME)
                : new Result.Replaced(replaced.bytes(), skippedCount);
    }
}
