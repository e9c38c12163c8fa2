package io.e3fx.keyspace.formats;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The formats in which a user can have a text read. */
public enum TextFormat {
    JSON(FileFormat.NESTED_JSON),
    YAML(FileFormat.YAML),
    CSV(FileFormat.CSV),
    ENV(FileFormat.ENV),
    PROPERTIES(FileFormat.PROPERTIES),
    /** Lines with {@code etcdctl put}, which only the app reads. */
    COMMANDS(null);

    private final @Nullable FileFormat fileFormat;

    TextFormat(@Nullable FileFormat fileFormat) {
        this.fileFormat = fileFormat;
    }

    /** Absent for commands. */
    public Optional<FileFormat> fileFormat() {
        return Optional.ofNullable(fileFormat);
    }
}
