package io.e3fx.app.format;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the settings whose path ends with {@code redis.host}, or that are {@code upstream_id = 7}, in any syntax. Immutable. */
public final class SettingQuery {

    private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";

    /** A name in quotes or a path, and then perhaps a value, as a line of any syntax has them. */
    private static final Pattern TYPED =
            Pattern.compile("(?:(" + QUOTED + ")|((?:\\[" + QUOTED + "]|[^\\s=:\"])++))\\s*+(?:(==?+|:)\\s*+(.*?),?)?");

    /** The quotes and the comment that a value keeps if its dialect is unknown. */
    private static final Pattern RAW = Pattern.compile("(?:\"([^\"]*+)\"|'([^']*+)'|(.*?))(?:\\s++[#;].*)?");

    private final FieldPath path;
    private final Optional<String> value;
    private final boolean ignoresCase;
    private final SettingClues clues;

    private SettingQuery(FieldPath path, Optional<String> value, boolean ignoresCase) {
        this.path = path;
        this.value = value;
        this.ignoresCase = ignoresCase;
        clues = new SettingClues(path.names(), value.orElse(""));
    }

    /** Returns empty if the text names no setting. A single word is none, because a search of the text finds it. */
    public static Optional<SettingQuery> parse(String text, boolean ignoresCase) {
        Matcher typed = TYPED.matcher(text.strip());
        if (!typed.matches()) {
            return Optional.empty();
        }
        String name = typed.group(1) == null ? typed.group(2) : "[" + typed.group(1) + "]";
        Optional<String> value = Optional.ofNullable(typed.group(4))
                .filter(spelled -> !spelled.isEmpty())
                .map(SettingQuery::unquoted);
        boolean isAssignment = typed.group(3) != null;
        return FieldPath.parse(name)
                .filter(path -> isAssignment || path.names().size() > 1 || name.matches(".+\\[\\d+]"))
                .map(path -> new SettingQuery(path, value, ignoresCase));
    }

    private static String unquoted(String value) {
        boolean isQuoted = value.length() > 1
                && (value.startsWith("\"") ? value.endsWith("\"") : value.startsWith("'") && value.endsWith("'"));
        if (!isQuoted) {
            return value;
        }
        return JsonSettings.parse("[" + value + "]")
                .filter(list -> list.children().size() == 1)
                .map(list -> list.children().getFirst().text())
                .orElseGet(() -> value.substring(1, value.length() - 1));
    }

    public boolean hasValue() {
        return value.isPresent();
    }

    /**
     * Returns the matches in a key's value, which is parsed only if it may have one. May be slow.
     *
     * @param name the key's name or path, of which only the extension counts
     */
    public List<Setting> find(String name, String text) {
        return clues.areIn(text) ? Outline.of(name, text).map(this::find).orElse(List.of()) : List.of();
    }

    /** Returns the matches. A value is compared whatever its type, and also with each element of a list. */
    public List<Setting> find(Outline outline) {
        List<Setting> named = outline.endingWith(path, ignoresCase);
        if (value.isEmpty()) {
            return named;
        }
        return named.stream()
                .flatMap(setting -> (setting.isArray() ? setting.children() : List.of(setting)).stream())
                .filter(this::hasWantedValue)
                .toList();
    }

    private boolean hasWantedValue(Setting setting) {
        if (setting.isContainer()) {
            return false;
        }
        String text = setting.text();
        if (isWanted(text) || (setting.syntax().isFlat() && isWanted(unquoted(text.strip())))) {
            return true;
        }
        if (setting.syntax() != Syntax.INI && setting.syntax() != Syntax.LINES) {
            return false;
        }
        Matcher raw = RAW.matcher(text.strip());
        return raw.matches() && (isWanted(raw.group(1)) || isWanted(raw.group(2)) || isWanted(raw.group(3)));
    }

    private boolean isWanted(@Nullable String text) {
        return ignoresCase
                ? value.orElseThrow().equalsIgnoreCase(text)
                : value.orElseThrow().equals(text);
    }
}
