package io.e3fx.app.exchange;

/** What keys can be written as. */
public enum FileFormat {
    /** Directories as objects within each other. */
    NESTED_JSON("json"),
    /** One object with whole names. */
    FLAT_JSON("json"),
    YAML("yaml"),
    ENV("env"),
    PROPERTIES("properties"),
    CSV("csv"),
    /** As {@code etcdctl get --prefix -w json} prints them. */
    ETCDCTL("json"),
    /** A file for each key. */
    FOLDER("");

    private final String extension;

    FileFormat(String extension) {
        this.extension = extension;
    }

    /** What the name of such a file ends with, without the dot; empty for a folder. */
    public String extension() {
        return extension;
    }

    /** Whether a time to live goes along. */
    boolean hasTimes() {
        return this == CSV;
    }

    /** Whether bytes that are no text go along in values. */
    boolean hasBytes() {
        return this == YAML || this == CSV || this == ETCDCTL || this == FOLDER;
    }

    /** Whether a key can not be a directory, too. */
    boolean isTree() {
        return this == NESTED_JSON || this == YAML || this == FOLDER;
    }
}
