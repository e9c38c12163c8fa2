package io.e3fx.app.ui.value;

import io.e3fx.app.format.Excerpts;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.text.ValueMatcher;
import io.e3fx.app.ui.value.Replacement.Doubt;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.keyspace.syntax.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a program reads a replacement as the literal new text. Immutable.
 *
 * <p>A value that is only the match needs no proof, and gets the editor's syntax check. Otherwise, JSON, XML and YAML
 * are parsed before and after: the structure must be the same, and each string must be the old one with the literal
 * replacement. In any other text, the new text may have only letters, digits, {@code .-_} and the characters of the old text.
 * In a sentence, it may also have spaces between words, and visible characters outside ASCII. Full-width characters without
 * Chinese text are a doubt in any value.
 */
final class ReplacementProof {

    /** YAML is last, because it accepts JSON too. */
    private static final List<Format> FORMATS = List.of(Format.JSON, Format.XML, Format.YAML);

    private static final String BACKSLASH = "\\";

    private static final Pattern GROUP_REFERENCE = Pattern.compile("(?<!\\\\)\\$");

    private static final String OPTION = "(?<!\\S)--?[A-Za-z]";

    private static final Pattern COMMAND_LINE = Pattern.compile(OPTION);

    /** Matches a text that ends inside a URL, a path, an unquoted {@code name=value}, or a command line. */
    private static final Pattern SYNTAX_BEFORE =
            Pattern.compile("(://\\S*+|[/\\\\@][\\p{L}\\d_.-]*+|=[ \\t]*+(?![\"'])[^\\n]*+|" + OPTION + "[^\\n]*+)\\z");

    /** Matches the old text before a later part of a host or an address. */
    private static final Pattern ADDRESS_BEFORE = Pattern.compile("\\w[.:]");

    /** Matches the rest of a path, an address or a directive. */
    private static final Pattern SYNTAX_AFTER = Pattern.compile("[\\w-]*+([/@;]|[.:]\\w)");

    /** What a Chinese input method types for the keys of ASCII. */
    private static final Pattern FULL_WIDTH = Pattern.compile("[\\u3000-\\u3002\\uFF01-\\uFF5E]");

    private static final int MAX_CONTEXT_CHARS = 1_000;

    /**
     * A text whose matches were replaced without any escaping.
     *
     * @param rest the old text without its matches
     * @param special the characters of the new text that need proof
     * @param mistyped its full-width characters that belong to no Chinese text
     */
    private record Literal(String text, int count, String rest, List<String> special, List<String> mistyped) {}

    private static final class TimeoutException extends RuntimeException {}

    private final Replacement replacement;
    private final TimedPattern pattern;
    private final boolean isExpression;

    ReplacementProof(Replacement replacement) {
        this.replacement = replacement;
        pattern = TimedPattern.of(replacement.query(), replacement.caseRule(), replacement.kind());
        isExpression = replacement.kind() == TimedPattern.Kind.EXPRESSION;
    }

    /** Returns why a program may misread {@code after}, which is the result of the replacement. May take seconds. */
    List<Doubt> doubts(String before, String after) {
        try {
            return doubts(before, after, literal(before));
        } catch (TimeoutException _) {
            return List.of(new Doubt.Unchecked());
        }
    }

    private List<Doubt> doubts(String before, String after, Literal literal) {
        if (!literal.mistyped().isEmpty()) {
            return List.of(new Doubt.Characters(literal.mistyped()));
        }
        if (isOnlyMatch(literal)) {
            return ValueWarning.Broken.of(before, after).stream()
                    .<Doubt>map(broken -> new Doubt.Broken(broken.format()))
                    .toList();
        }
        for (Format format : FORMATS) {
            FormatCheck syntax = Formats.checkSyntax(format, before);
            if (syntax instanceof FormatCheck.Invalid) {
                continue;
            }
            if (syntax instanceof FormatCheck.Unchecked) {
                return List.of(new Doubt.Unchecked());
            }
            List<Part> parts = Formats.parts(format, before);
            if (hasSyntax(format, parts)) {
                return doubtsIn(format, before, parts, after, literal);
            }
        }
        return unproven(literal);
    }

    /** A group carries old text into the new one, so that the match is more than what is replaced. */
    private boolean isOnlyMatch(Literal literal) {
        boolean keepsGroups =
                isExpression && GROUP_REFERENCE.matcher(replacement.by()).find();
        return literal.count() == 1 && literal.rest().isBlank() && !keepsGroups;
    }

    /** Nearly every text is a YAML scalar, and a number is no more JSON than any other word is. */
    private static boolean hasSyntax(Format format, List<Part> parts) {
        return parts.stream().anyMatch(part -> switch (part.kind()) {
            case MAPPING, SEQUENCE, ELEMENT -> true;
            case STRING -> format == Format.JSON;
            case DOCUMENT, END, ATTRIBUTE, OTHER_SCALAR, CONVERTED_SCALAR, ANCHOR, ALIAS, TAG, ENTITY, REMARK -> false;
        });
    }

    private List<Doubt> doubtsIn(Format format, String before, List<Part> parts, String after, Literal literal) {
        FormatCheck check = Formats.check(format, after);
        if (check instanceof FormatCheck.Invalid && Formats.check(format, before) instanceof FormatCheck.Invalid) {
            // The value has repeated a key before.
            check = Formats.checkSyntax(format, after);
        }
        if (check instanceof FormatCheck.Unchecked) {
            return List.of(new Doubt.Unchecked());
        }
        if (check instanceof FormatCheck.Invalid) {
            return disproven(literal, new Doubt.Broken(format));
        }
        List<Part> newParts = Formats.parts(format, after);
        if (newParts.size() != parts.size()) {
            return disproven(literal, new Doubt.Misread(format));
        }
        int provenCount = 0;
        for (int index = 0; index < parts.size(); index++) {
            Part old = parts.get(index);
            Part now = newParts.get(index);
            Literal expected = literal(old.text());
            boolean isLiteral = expected.count() == 0 || expected.text().equals(now.text());
            if (!old.mayBecome(now) || !isLiteral) {
                return disproven(literal, new Doubt.Misread(format));
            }
            if (isProvenInside(old.text(), expected)) {
                provenCount += expected.count();
            }
        }
        // The parser says nothing of a match in a comment, or of one that includes markup.
        if (provenCount != literal.count()) {
            return unproven(literal);
        }
        if (literal.special().contains(BACKSLASH) && mayBeProperties(format, parts)) {
            return List.of(new Doubt.Characters(List.of(BACKSLASH)));
        }
        return List.of();
    }

    /** A string with punctuation, such as a URL, has a reader of its own, so the rule applies to it as to a value. */
    private boolean isProvenInside(String old, Literal expected) {
        boolean isAmongWords = !isExpression
                && expected.rest().strip().codePoints().allMatch(c -> c == ' ' || isInWord(c))
                && !COMMAND_LINE.matcher(expected.rest()).find();
        if (expected.special().isEmpty() || isAmongWords) {
            return true;
        }
        return doubts(old, expected.text(), expected).isEmpty();
    }

    /** Lines of {@code key: value} without nesting are properties too, in which a backslash starts an escape. */
    private static boolean mayBeProperties(Format format, List<Part> parts) {
        List<Part.Kind> kinds = parts.stream().map(Part::kind).toList();
        boolean isFlat = Collections.frequency(kinds, Part.Kind.MAPPING) == 1 && !kinds.contains(Part.Kind.SEQUENCE);
        return format == Format.YAML && isFlat;
    }

    private static List<Doubt> unproven(Literal literal) {
        return literal.special().isEmpty() ? List.of() : List.of(new Doubt.Characters(literal.special()));
    }

    private static List<Doubt> disproven(Literal literal, Doubt finding) {
        List<Doubt> doubts = new ArrayList<>(unproven(literal));
        doubts.add(finding);
        return doubts;
    }

    private Literal literal(String text) {
        Optional<Literal> literal = pattern.withValueMatcher(text, matcher -> literal(text, matcher));
        return literal.orElseThrow(TimeoutException::new);
    }

    private Literal literal(String text, ValueMatcher matcher) {
        String template = isExpression ? replacement.by() : Matcher.quoteReplacement(replacement.by());
        StringBuilder replaced = new StringBuilder();
        StringBuilder rest = new StringBuilder();
        Set<String> special = new LinkedHashSet<>();
        Set<String> mistyped = new LinkedHashSet<>();
        int count = 0;
        int copiedTo = 0;
        while (matcher.find()) {
            if (!replacement.replaces(matcher)) {
                continue;
            }
            String old = isExpression ? text.substring(matcher.start(), matcher.end()) : replacement.query();
            String added = matcher.unescapedReplacement(template);
            replaced.append(text, copiedTo, matcher.start());
            boolean isChinese =
                    endsInIdeograph(replaced) || (old + added).codePoints().anyMatch(Character::isIdeographic);
            for (int c : added.codePoints().toArray()) {
                String character = Character.toString(c);
                if (!old.contains(character)
                        && !isInWord(c)
                        && !(fitsSentence(c, added) && isInSentence(replaced, text, matcher))) {
                    special.add(character);
                }
                if (!old.contains(character)
                        && !isChinese
                        && FULL_WIDTH.matcher(character).matches()) {
                    mistyped.add(character);
                }
                replaced.appendCodePoint(c);
            }
            rest.append(text, copiedTo, matcher.start());
            copiedTo = matcher.end();
            count++;
        }
        String tail = text.substring(copiedTo);
        return new Literal(replaced + tail, count, rest + tail, List.copyOf(special), List.copyOf(mistyped));
    }

    private static boolean isInWord(int c) {
        return Character.isAlphabetic(c) || Character.isDigit(c) || ".-_".indexOf(c) >= 0;
    }

    private static boolean endsInIdeograph(StringBuilder text) {
        return !text.isEmpty() && Character.isIdeographic(text.codePointBefore(text.length()));
    }

    private static boolean fitsSentence(int c, String added) {
        return c == ' ' ? added.strip().equals(added) : c > '~' && !Excerpts.isInvisible(c);
    }

    /** Judges the place that follows {@code before}, in the replacement of the current match. */
    private static boolean isInSentence(StringBuilder before, String text, ValueMatcher match) {
        boolean followsAddress = ADDRESS_BEFORE
                .matcher(text)
                .region(Math.max(0, match.start() - 2), match.start())
                .matches();
        if (followsAddress
                || SYNTAX_AFTER.matcher(text).region(match.end(), text.length()).lookingAt()) {
            return false;
        }
        return !SYNTAX_BEFORE
                .matcher(before)
                .region(Math.max(0, before.length() - MAX_CONTEXT_CHARS), before.length())
                .find();
    }
}
