package io.e3fx.launcher.clients;

import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The operating system user that runs programs that refuse to run as root, such as PostgreSQL. It is {@code postgres}
 * if the tests run as root, and otherwise the current user.
 *
 * @param user empty for the current user
 */
record Unprivileged(Optional<String> user) {
    private static final String POSTGRES = "postgres";

    static Unprivileged here() {
        boolean isRoot = System.getProperty("user.name").equals("root");
        return new Unprivileged(isRoot ? Optional.of(POSTGRES) : Optional.empty());
    }

    /**
     * Wraps a command so that it runs as this user, without an intermediate process. The process gets SIGTERM when the
     * thread that started it dies, so even a killed test leaves nothing behind.
     */
    List<String> command(List<String> command) {
        List<String> all = new ArrayList<>(List.of(ExternalProgram.SETPRIV.path(), "--pdeathsig=TERM"));
        user.ifPresent(name -> all.addAll(List.of("--reuid=" + name, "--regid=" + name, "--init-groups")));
        all.addAll(command);
        return all;
    }

    /** Creates a directory for this user, and lets that user traverse its parent. */
    Path makeFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        if (user.isPresent()) {
            UserPrincipal owner =
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user.get());
            Files.setOwner(folder, owner);
            Files.setPosixFilePermissions(folder.getParent(), PosixFilePermissions.fromString("rwx--x--x"));
        }
        return folder;
    }
}
