package io.e3fx.app.format;

import io.e3fx.keyspace.syntax.Format;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a value, with their places in its text. Nothing is written from it: a change replaces characters of the text.
 * Building one parses the text, which is too slow for the FX thread if the value is large. Immutable.
 *
 * @param root an object or an array
 */
public record Outline(Setting root) {

    /** A name that an object has again. */
    public record Repeat(Setting first, Setting again) {}

    /**
     * Reads a key's value. Returns empty if it has no settings, does not parse, or is too large or too deep.
     *
     * @param name the key's name or path, of which only the extension counts
     */
    public static Optional<Outline> of(String name, String text) {
        Optional<Syntax> named = Syntax.ofName(name).filter(syntax -> syntax != Syntax.JSON);
        if (named.equals(Optional.of(Syntax.TOML))) {
            // A header such as ["a b"] is JSON too.
            return of(Syntax.TOML, text).or(() -> of(Syntax.JSON, text));
        }
        Optional<Outline> json = of(Syntax.JSON, text);
        if (json.isPresent() || text.length() > Setting.MAX_CHARACTERS) {
            return json;
        }
        if (named.isPresent()) {
            return of(named.get(), text);
        }
        return switch (Format.guess(text)) {
            case YAML -> of(Syntax.YAML, text);
            case SETTINGS -> of(Syntax.LINES, text);
            case JSON, XML, PLAIN -> Optional.empty();
        };
    }

    /** Like {@link #of(String, String)}, for a text whose syntax is known. */
    public static Optional<Outline> of(Syntax syntax, String text) {
        if (text.length() > Setting.MAX_CHARACTERS) {
            return Optional.empty();
        }
        Optional<Setting> root = switch (syntax) {
            case JSON -> JsonSettings.parseWithComments(text);
            case YAML -> YamlSettings.parse(text);
            case TOML -> TomlSettings.parse(text);
            case PROPERTIES -> LineSettings.ofProperties(text);
            case ENV -> LineSettings.ofEnv(text);
            case INI, LINES -> LineSettings.parse(text, syntax);
        };
        return root.map(Outline::new);
    }

    public Syntax syntax() {
        return root.syntax();
    }

    /** Returns all settings below the root, each before its children. */
    public List<Setting> settings() {
        List<Setting> all = new ArrayList<>();
        addBelow(root, all);
        return all;
    }

    private static void addBelow(Setting container, List<Setting> all) {
        for (Setting child : container.children()) {
            all.add(child);
            addBelow(child, all);
        }
    }

    /** Returns the setting whose path is printed exactly so. Of repeated ones, that is the last, which most programs use. */
    public Optional<Setting> get(String path) {
        return find("", root, path);
    }

    private static Optional<Setting> find(String path, Setting container, String wanted) {
        for (Setting child : container.children().reversed()) {
            String own = FieldPath.of(path, container, child.index());
            if (own.equals(wanted)) {
                return Optional.of(child);
            }
            if (wanted.startsWith(own + ".") || wanted.startsWith(own + "[")) {
                Optional<Setting> below = find(own, child, wanted);
                // A repeated section adds to the first, whereas a repeated object replaces it.
                if (below.isPresent() || !container.syntax().isFlat()) {
                    return below;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the settings whose paths {@linkplain FieldPath#isEndOf end with} this one. */
    public List<Setting> endingWith(FieldPath end, boolean ignoresCase) {
        return settings().stream()
                .filter(setting -> end.isEndOf(setting, ignoresCase))
                .toList();
    }

    /** Returns the innermost setting from whose name to the end of whose value the offset lies, both included. */
    public Optional<Setting> at(int offset) {
        return at(root, offset);
    }

    private static Optional<Setting> at(Setting container, int offset) {
        Optional<Setting> narrowest = Optional.empty();
        for (Setting child : container.children()) {
            if (first(child) <= offset && offset <= last(child)) {
                // The ranges of TOML's tables can overlap.
                Setting found = at(child, offset).orElse(child);
                if (narrowest.isEmpty() || length(found) < length(narrowest.get())) {
                    narrowest = Optional.of(found);
                }
            }
        }
        return narrowest;
    }

    private static int first(Setting setting) {
        return Math.min(setting.start(), setting.from());
    }

    private static int last(Setting setting) {
        return Math.max(setting.nameEnd(), setting.to());
    }

    private static int length(Setting setting) {
        return last(setting) - first(setting);
    }

    /** Returns each repetition of a name in one object, in the order of the text. Quotes and escapes do not count. */
    public List<Repeat> repeats() {
        List<Repeat> repeats = new ArrayList<>();
        addRepeats(root, repeats);
        repeats.sort(Comparator.comparingInt(repeat -> repeat.again().start()));
        return repeats;
    }

    private static void addRepeats(Setting container, List<Repeat> repeats) {
        Map<String, Setting> firsts = new HashMap<>();
        for (Setting child : container.children()) {
            Setting first = container.isObject() ? firsts.putIfAbsent(child.name(), child) : null;
            if (first != null) {
                repeats.add(new Repeat(first, child));
            }
            if (child.isContainer()) {
                addRepeats(child, repeats);
            }
        }
    }
}
