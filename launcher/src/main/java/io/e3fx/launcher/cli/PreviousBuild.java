package io.e3fx.launcher.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * The source build before the current one, whose AOT caches may still be valid. It is only read, because programs may
 * be running from it.
 *
 * @param previousLib its directory that contains {@code app} and {@code node}
 * @param lib the same directory of the current build
 */
record PreviousBuild(Path previousLib, Path lib) {

    /** Lists the jars and option files on which a cache depends, in a fixed order. */
    @FunctionalInterface
    interface Inputs {
        List<Path> in(Path lib) throws IOException;
    }

    /**
     * Returns whether both builds have the same inputs. If so, gives them their previous modification times, by which a
     * cache identifies them. Contents are compared, because each build has new copies of all files.
     */
    boolean adoptTimesIfUnchanged(Inputs inputs) throws IOException {
        List<Path> files = inputs.in(lib);
        if (!files.stream().map(this::previous).toList().equals(inputs.in(previousLib))) {
            return false;
        }
        for (Path file : files) {
            if (Files.mismatch(file, previous(file)) >= 0) {
                return false;
            }
        }
        for (Path file : files) {
            Files.setLastModifiedTime(file, Files.getLastModifiedTime(previous(file)));
        }
        return true;
    }

    /** Returns the previous build's version of a file of the current build, if it has one. */
    Optional<Path> find(Path file) {
        return Optional.of(previous(file)).filter(Files::isReadable);
    }

    /** Creates a file of the current build from its previous version. A failure leaves no partial copy in its place. */
    void copy(Path file, Path scratch) throws IOException {
        Path staged = Files.copy(previous(file), scratch.resolve("reused"), StandardCopyOption.REPLACE_EXISTING);
        Files.move(staged, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private Path previous(Path file) {
        return previousLib.resolve(lib.relativize(file));
    }
}
