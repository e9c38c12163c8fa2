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

    /** An export, with the prefix that turns the names in it into full key names. */
    public record Exported(String file, String prefix) {}

    public RecentExports {
        files = files.stream().limit(MAX_FILES).toList();
    }

    public RecentExports with(Path file, String prefix) {
        Exported added = new Exported(file.normalize().toString(), prefix);
        Stream<Exported> others = files.stream().filter(old -> !old.file().equals(added.file()));
        return new RecentExports(Stream.concat(Stream.of(added), others).toList());
    }

    /** Absent if the file is not a recent export. */
    public Optional<String> prefixOf(Path file) {
        String name = file.normalize().toString();
        return files.stream()
                .filter(old -> old.file().equals(name))
                .map(Exported::prefix)
                .findFirst();
    }

    /** The folder of the last export, or else the user's home. It may no longer exist. */
    public File folder() {
        return files.stream()
                .findFirst()
                .map(last -> new File(last.file()).getParentFile())
                .orElseGet(() -> new File(System.getProperty("user.home")));
    }
}
