package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.text.ValueMatcher;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.syntax.Format;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/** Replaces all matches in a value that is not open, by the rules of the editor's Replace. Immutable. */
public record Replacement(
        String query, TimedPattern.Case caseRule, TimedPattern.Kind kind, String by, boolean isWholeWord) {

    public sealed interface Result {
        /** The new value. It still has the matches whose replacement could have corrupted JSON. */
        record Replaced(Bytes value, int count, int skippedCount) implements Result {}

        record Unchanged(Reason reason) implements Result {}

        /** The replacement is invalid for every value. The message comes from its parser. */
        record Invalid(String message) implements Result {}
    }

    /** Why a program may misread a new value. */
    public sealed interface Doubt {
        /** Nothing proves that these characters of the new text stand for themselves. */
        record Characters(List<String> characters) implements Doubt {}

        record Broken(Format format) implements Doubt {}

        /** The new value is valid, but has another structure, or a string that is not the literal replacement. */
        record Misread(Format format) implements Doubt {}

        /** The value is too large or too deeply nested to be parsed, or matching timed out. */
        record Unchecked() implements Doubt {}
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

    /** Counts the replacements that are not inside a longer word or number. */
    public int countWholeWords(Bytes value, Charset charset) {
        return new Replacement(query, caseRule, kind, by, true).in(value, charset) instanceof Result.Replaced done
                ? done.count()
                : 0;
    }

    /** Counts the further matches that ignoring the case would find. */
    public int countInOtherCase(Bytes value, Charset charset) {
        return Math.max(
                0, count(TimedPattern.Case.IGNORED, value, charset) - count(TimedPattern.Case.EXACT, value, charset));
    }

    private int count(TimedPattern.Case rule, Bytes value, Charset charset) {
        // Deleting changes every match, also one that already is the new text.
        Result deleted = new Replacement(query, rule, kind, "", isWholeWord).in(value, charset);
        return deleted instanceof Result.Replaced done ? done.count() : 0;
    }

    /** Returns why a program may not read the new text literally; empty if that is certain. May take seconds. */
    public List<Doubt> doubts(Bytes before, Charset charset, Result.Replaced replaced) {
        String old = EncodedText.toUtf8(before, charset).text();
        String now = EncodedText.toUtf8(replaced.value(), charset).text();
        return new ReplacementProof(this).doubts(withoutByteOrderMark(old), withoutByteOrderMark(now));
    }

    private static String withoutByteOrderMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Whether the current match is one to replace. */
    boolean replaces(ValueMatcher matcher) {
        return matcher.end() > matcher.start() && (!isWholeWord || matcher.isWholeWord());
    }

    private Result in(EncodedText stored, Expansion shown) {
        return switch (new TextSearch(query, caseRule, kind).replaceLiterally(shown.text(), by, this::replaces)) {
            case TextSearch.Result.Replaced done
            when done.count() > 0 -> encode(shown.store(done.text()), stored, done);
            case TextSearch.Result.Replaced done ->
                new Result.Unchanged(done.skippedCount() > 0 ? Reason.BREAKS_ESCAPE : Reason.NO_MATCH);
            case TextSearch.Result.Found _ -> new Result.Unchanged(Reason.NO_MATCH);
            case TextSearch.Result.InvalidPattern(String message) -> new Result.Invalid(message);
            case TextSearch.Result.LimitExceeded _ -> new Result.Unchanged(Reason.LIMIT_EXCEEDED);
        };
    }

    private static Result encode(String text, EncodedText stored, TextSearch.Result.Replaced done) {
        EncodedText replaced = EncodedText.encode(text, stored.charset());
        if (replaced.missingAt().isPresent()) {
            return new Result.Unchanged(Reason.MISSING_CHARACTER);
        }
        return replaced.bytes().equals(stored.bytes())
                ? new Result.Unchanged(Reason.SAME)
                : new Result.Replaced(replaced.bytes(), done.count(), done.skippedCount());
    }
}
