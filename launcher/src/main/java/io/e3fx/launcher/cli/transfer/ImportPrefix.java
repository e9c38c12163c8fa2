package io.e3fx.launcher.cli.transfer;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say where {@code import} puts a file's keys. A command has no undo, so it never guesses. */
final class ImportPrefix {
    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Directory to import into (default: the names in the file are the keys).")
    private String directory = "";

    @Option(
            names = "--strip-prefix",
            paramLabel = "PREFIX",
            description = "Directory in the file's names that --prefix replaces. Every name must be inside it.")
    private String stripped = "";

    @Option(names = "--nest", description = "Put --prefix before every name, even if the names are whole keys.")
    private boolean nests;

    String directory() {
        return directory;
    }

    ReadOptions applyTo(ReadOptions reading, char separator) throws CommandFailure {
        if (stripped.isBlank() && !nests) {
            return reading;
        }
        if (directory.isBlank()) {
            throw new CommandFailure(ExitCode.USAGE, "--strip-prefix and --nest need --prefix");
        }
        if (nests && !stripped.isBlank()) {
            throw new CommandFailure(ExitCode.USAGE, "--strip-prefix excludes --nest");
        }
        return reading.stripping(new KeyNaming(false, separator).prefix(stripped));
    }

    /** Says why the options do not settle where these keys belong; empty if they do. */
    Optional<String> doubt(SpooledFile keys) {
        Optional<Bytes> outside = keys.nameOutside();
        if (!stripped.isBlank()) {
            return outside.map(name -> name + " is outside --strip-prefix " + stripped);
        }
        if (outside.isPresent()) {
            return Optional.of("the names are whole keys, and " + outside.get() + " is outside --prefix " + directory
                    + ". To replace the directory that was exported, add --strip-prefix DIRECTORY. To put the whole names below "
                    + directory + ", add --nest.");
        }
        List<String> repeated = keys.losses().names().getOrDefault(Loss.REPEATED_DIRECTORY, List.of());
        if (nests || repeated.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "every name already starts with --prefix " + directory + ". To keep the names, add --strip-prefix "
                        + directory + ". To repeat it, as in " + repeated.getFirst() + ", add --nest.");
    }
}
