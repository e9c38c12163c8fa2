package io.e3fx.keyspace.formats;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The import and export formats. */
public enum FileFormat {
    /** Directories are nested objects. */
    NESTED_JSON("json"),
    /** A single object with one property per key path. */
    FLAT_JSON("json"),
    YAML("yaml"),
    ENV("env"),
    PROPERTIES("properties"),
    CSV("csv"),
    /** The output format of {@code etcdctl get --prefix -w json}. */
    ETCDCTL("json"),
    /** A file for each key. */
    FOLDER(""),
    /** Kubernetes objects for {@code kubectl apply}. It has no keys, so it cannot be imported. */
    KUBERNETES("yaml");

    private final String extension;

    FileFormat(String extension) {
        this.extension = extension;
    }

    /** Returns the file extension without the dot; empty for a folder. */
    public String extension() {
        return extension;
    }

    /** Returns the format that a file's name indicates. Every {@code .json} file counts as {@code NESTED_JSON}. */
    public static Optional<FileFormat> ofName(String fileName) {
        String name = fileName.toLowerCase(Locale.ROOT);
        String extension = name.substring(name.lastIndexOf('.') + 1).replace("yml", "yaml");
        return Stream.of(values())
                .filter(format -> format != FOLDER && format != KUBERNETES && format.extension.equals(extension))
                .findFirst()
                .or(() -> name.startsWith(".env") ? Optional.of(ENV) : Optional.empty());
    }

    /** The value of {@code --format}. */
    public String optionName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<FileFormat> ofOption(String name) {
        return Stream.of(values())
                .filter(format -> format.optionName().equalsIgnoreCase(name))
                .findFirst();
    }

    public boolean supportsTtl() {
        return this == CSV;
    }

    /** Whether an export can have either full or relative names. etcdctl's format always has full ones. */
    public boolean offersFullNames() {
        return this == NESTED_JSON || this == FLAT_JSON || this == YAML || this == CSV;
    }

    public boolean writesFullNames(KeyNames wanted) {
        return this == ETCDCTL || (wanted == KeyNames.FULL && offersFullNames());
    }

    public boolean supportsLists() {
        return this == NESTED_JSON || this == YAML;
    }

    boolean supportsBinary() {
        return this == YAML || this == CSV || this == ETCDCTL || this == FOLDER;
    }

    /** Whether the format is hierarchical. */
    boolean isTree() {
        return this == NESTED_JSON || this == YAML || this == FOLDER;
    }
}
