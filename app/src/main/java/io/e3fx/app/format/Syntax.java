package io.e3fx.app.format;

import java.util.Locale;
import java.util.Optional;

/** A format in which a value has settings. */
public enum Syntax {
    /** With or without comments. */
    JSON,
    YAML,
    TOML,
    PROPERTIES,
    ENV,
    INI,
    /** One of the four formats above, in a key whose name does not say which. Nothing is decoded. */
    LINES;

    /** Returns the syntax that the extension of a key's name or path implies. */
    public static Optional<Syntax> ofName(String name) {
        int dot = name.lastIndexOf('.');
        return switch (dot < 0 ? "" : name.substring(dot + 1).toLowerCase(Locale.ROOT)) {
            case "json" -> Optional.of(JSON);
            case "yaml", "yml" -> Optional.of(YAML);
            case "toml" -> Optional.of(TOML);
            case "properties" -> Optional.of(PROPERTIES);
            case "env" -> Optional.of(ENV);
            case "ini" -> Optional.of(INI);
            default -> Optional.empty();
        };
    }

    /** Whether a name can be a whole path, such as {@code servers[0].host}, because the format does not nest. */
    boolean isFlat() {
        return switch (this) {
            case JSON, YAML, TOML -> false;
            case PROPERTIES, ENV, INI, LINES -> true;
        };
    }
}
