package io.e3fx.keyspace.formats;

import java.util.Optional;

/** The formats in which a user can have a text read. */
public enum TextFormat {
    JSON,
    YAML,
    CSV,
    ENV,
    PROPERTIES,
    /** Lines with {@code etcdctl put}, which only the app reads. */
    COMMANDS;

    /** Absent for commands. */
    public Optional<FileFormat> fileFormat() {
        return switch (this) {
            case JSON -> Optional.of(FileFormat.NESTED_JSON);
            case YAML -> Optional.of(FileFormat.YAML);
            case CSV -> Optional.of(FileFormat.CSV);
            case ENV -> Optional.of(FileFormat.ENV);
            case PROPERTIES -> Optional.of(FileFormat.PROPERTIES);
            case COMMANDS -> Optional.empty();
        };
    }
}
