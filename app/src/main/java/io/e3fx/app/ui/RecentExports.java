package io.e3fx.app.ui;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that the app has exported, newest first. Immutable. */
public record RecentExports(List<Exported> files) {
    public static final RecentExports NONE = new RecentExports(List.of());

    private static final int MAX_FILES = 50;

    /**
     * An export.
     *
     * @param prefix the import destination that gives the keys their names again
     * @param directory the prefix of the exported directory if the names include it. Otherwise it is empty, as it is in
     *     settings from before 1.7.0.
     */
    public record Exported(String file, String prefix, String directory) {
        public boolean hasFullNames() {
            return prefix.isEmpty() || !directory.isEmpty();
        }
    }

    public RecentExports {
        files = files.stream().limit(MAX_FILES).toList();
    }

    public RecentExports with(Path file, String prefix, String directory) {
        Exported added = new Exported(file.normalize().toString(), prefix, directory);
        Stream<Exported> others = files.stream().filter(old -> !old.file().equals(added.file()));
        return new RecentExports(Stream.concat(Stream.of(added), others).toList());
    }

    /** Absent if the file is not a recent export. */
    public Optional<Exported> find(Path file) {
        String name = file.normalize().toString();
        return files.stream().filter(old -> old.file().equals(name)).findFirst();
    }

    /** The folder of the last export, or else the user's home. It may no longer exist. */
    public File folder() {
        return files.stream()
                .findFirst()
                .map(last -> new File(last.file()).getParentFile())
                .orElseGet(() -> new File(System.getProperty("user.home")));
    }
}
