package io.e3fx.app.format;

import io.e3fx.keyspace.syntax.Formats;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A node of an outline, with its places in the text as UTF-16 offsets. Unlike a data model, it keeps repeated names and the
 * spelling of numbers, so {@code 1} and {@code 1.0} differ. Immutable once its reader has returned.
 */
public final class Setting {

    /** A longer text is not parsed. This is also the limit of a formatted value, which deep nesting can inflate. */
    static final int MAX_CHARACTERS = Formats.MAX_CHARACTERS;

    /** The most values that a text may have. Each takes about 70 bytes, and all are parsed again after a keystroke. */
    static final int MAX_VALUES = 600_000;

    /** The type of a value. */
    public enum Kind {
        /** Also a section of INI, and a table of TOML. */
        OBJECT,
        /** Also the documents of YAML, if there are several. */
        ARRAY,
        STRING,
        NUMBER,
        BOOLEAN,
        /** Also a name without a value. */
        NULL,
        /** A date, or unquoted text whose type depends on its reader: a value of a line format, or YAML's {@code yes}. */
        UNTYPED,
        /** A YAML alias, which is not expanded. */
        ALIAS
    }

    /** The text that all settings of one outline are in. */
    record Source(String text, Syntax syntax) {}

    /** A decoded name and its range. An element has an empty one, where its value starts. */
    record Name(String text, int from, int to) {
        static Name none(int at) {
            return new Name("", at, at);
        }
    }

    private final Source source;
    private final Kind kind;
    private final String name;
    private final int nameEnd;
    final int start;
    final int from;
    final int to;
    private final List<Setting> children;

    /** Null if the text is the spelling, without the quotes of a string. */
    private final @Nullable String decoded;

    private String properties = "";
    private @Nullable Setting parent;
    private int index;
    private long hash;

    private Setting(
            Source source, Kind kind, Name name, int from, int to, @Nullable String decoded, List<Setting> children) {
        this.source = source;
        this.kind = kind;
        this.name = name.text();
        start = name.from();
        nameEnd = name.to();
        this.from = from;
        this.to = to;
        this.decoded = decoded;
        this.children = children;
    }

    static Setting scalar(Source source, Kind kind, Name name, int from, int to, @Nullable String decoded) {
        return new Setting(source, kind, name, from, to, decoded, List.of());
    }

    /** Becomes the parent of the children, which must have none yet. */
    static Setting container(Source source, Kind kind, Name name, int from, int to, List<Setting> children) {
        Setting container = new Setting(source, kind, name, from, to, null, List.copyOf(children));
        for (int i = 0; i < children.size(); i++) {
            children.get(i).parent = container;
            children.get(i).index = i;
        }
        return container;
    }

    /** Only for the reader that has just created this setting. */
    Setting withProperties(String anchorAndTag) {
        properties = anchorAndTag;
        return this;
    }

    public Kind kind() {
        return kind;
    }

    /** The name without quotes and escapes; empty for the root and for an array's elements. */
    public String name() {
        return name;
    }

    /** Empty for the root. */
    public Optional<Setting> parent() {
        return Optional.ofNullable(parent);
    }

    /** The index among the parent's children. */
    public int index() {
        return index;
    }

    /** The fields of an object, or the elements of an array. */
    public List<Setting> children() {
        return children;
    }

    /** Where the name starts, with its quote. Without a name, this is {@link #from}. */
    public int start() {
        return start;
    }

    /** The offset after the name and its quote. */
    public int nameEnd() {
        return nameEnd;
    }

    /** Where the value starts, with its quote. A TOML table may be scattered, and then its range includes other tables. */
    public int from() {
        return from;
    }

    /** The offset after the value, before any comment or line break that follows it. */
    public int to() {
        return to;
    }

    /** The YAML anchor and tag that precede the value, such as {@code &base}, or {@code ---} for several documents. */
    public String properties() {
        return properties;
    }

    public Syntax syntax() {
        return source.syntax();
    }

    public boolean isObject() {
        return kind == Kind.OBJECT;
    }

    public boolean isArray() {
        return kind == Kind.ARRAY;
    }

    public boolean isString() {
        return kind == Kind.STRING;
    }

    public boolean isContainer() {
        return isObject() || isArray();
    }

    /** Whether both are objects, or both are arrays. */
    boolean isContainerLike(Setting other) {
        return isContainer() && kind == other.kind;
    }

    String source() {
        return source.text();
    }

    /** The value as it is spelled in the source. */
    public String spelling() {
        return source().substring(from, to);
    }

    /** The value without quotes and escapes. For a number, a boolean or a container, that is its spelling. */
    public String text() {
        if (decoded != null) {
            return decoded;
        }
        return isString() ? source().substring(from + 1, to - 1) : spelling();
    }

    boolean isOneLine() {
        return source().indexOf('\n', from, to) < 0 && source().indexOf('\r', from, to) < 0;
    }

    /** Whether both are the same JSON text. In other formats, the meaning of a text also depends on what surrounds it. */
    boolean hasSpellingOf(Setting other) {
        return syntax() == Syntax.JSON
                && other.syntax() == Syntax.JSON
                && to - from == other.to - other.from
                && source().regionMatches(from, other.source(), other.from, to - from);
    }

    /**
     * Whether the values differ at most in field order, spacing, comments and escapes. Numbers must have the same spelling,
     * because some programs read {@code 1} and {@code 1.0} differently.
     */
    boolean hasDataOf(Setting other) {
        if (hasSpellingOf(other)) {
            return true;
        }
        if (kind != other.kind || !properties.equals(other.properties) || children.size() != other.children.size()) {
            return false;
        }
        if (kind == Kind.NULL) {
            return true;
        }
        if (!isContainer()) {
            return mayBeExpanded() ? spelling().equals(other.spelling()) : text().equals(other.text());
        }
        int[] places = isObject()
                ? placesIn(other)
                : IntStream.range(0, children.size()).toArray();
        for (int i = 0; i < places.length; i++) {
            if (places[i] < 0 || !children.get(i).hasDataOf(other.children.get(places[i]))) {
                return false;
            }
        }
        return true;
    }

    /** Quotes and escapes decide whether a shell expands a variable or a command. */
    private boolean mayBeExpanded() {
        return syntax() == Syntax.ENV && (text().contains("$") || text().contains("`"));
    }

    /**
     * Returns, for each child, the index of its counterpart in a container of the same kind, or -1. Fields are paired
     * by name, and duplicates in their order. Elements are paired by {@link ElementPairing#guessedPlaces}.
     */
    int[] placesIn(Setting other) {
        if (!isObject()) {
            return new ElementPairing(children, other.children).guessedPlaces();
        }
        int[] places = new int[children.size()];
        Arrays.fill(places, -1);
        pairFields(other, places);
        return places;
    }

    private void pairFields(Setting other, int[] places) {
        int same = 0;
        while (same < Math.min(places.length, other.children.size())
                && children.get(same).name.equals(other.children.get(same).name)) {
            places[same] = same;
            same++;
        }
        if (same == places.length) {
            return;
        }
        Map<String, Deque<Integer>> rest = new HashMap<>();
        for (int i = same; i < other.children.size(); i++) {
            rest.computeIfAbsent(other.children.get(i).name, _ -> new ArrayDeque<>(1))
                    .add(i);
        }
        for (int i = same; i < places.length; i++) {
            Deque<Integer> left = rest.get(children.get(i).name);
            places[i] = left == null || left.isEmpty() ? -1 : left.removeFirst();
        }
    }

    /** Equal data has equal hashes. They only align elements, and never decide that two are equal. */
    long dataHash() {
        if (hash == 0) {
            long sum = kind.name().hashCode();
            if (!isContainer() && kind != Kind.NULL) {
                sum = mixed(sum) + text().hashCode();
            }
            for (Setting child : children) {
                sum = isObject()
                        ? sum + mixed(child.dataHash() + child.name.hashCode())
                        : mixed(sum) + child.dataHash();
            }
            hash = mixed(sum);
        }
        return hash;
    }

    private static long mixed(long bits) {
        long product = (bits + 1) * 0x9E3779B97F4A7C15L;
        return product ^ (product >>> 29);
    }
}
