package io.e3fx.launcher.cluster.logs;

import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Copies the members' logs out of a cluster that is about to be deleted. */
public final class KeptLogs {

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT);

    private KeptLogs() {}

    /**
     * Copies the logs to a new directory in {@code parent}, named after the time, so that no file is replaced.
     *
     * @return that directory; empty if no member has a log
     */
    public static Optional<Path> copy(List<MemberLayout> members, Path parent, LocalDateTime now) throws IOException {
        List<MemberLayout> logged = members.stream()
                .filter(member -> Files.exists(member.logFile()))
                .toList();
        if (logged.isEmpty()) {
            return Optional.empty();
        }
        Path folder = createFolder(parent, NAME.format(now));
        for (MemberLayout member : logged) {
            Path target = folder.resolve(member.name() + ".log");
            Files.copy(member.logFile(), target);
            if (Files.exists(NodeLog.rotatedFile(member.logFile()))) {
                Files.copy(NodeLog.rotatedFile(member.logFile()), NodeLog.rotatedFile(target));
            }
        }
        return Optional.of(folder);
    }

    private static Path createFolder(Path parent, String name) throws IOException {
        Files.createDirectories(parent);
        for (int number = 1; ; number++) {
            try {
                return Files.createDirectory(parent.resolve(number == 1 ? name : name + "-" + number));
            } catch (FileAlreadyExistsException _) {
                // Another run failed in the same second.
            }
        }
    }
}
