package io.e3fx.launcher.cli.transfer;

import static io.e3fx.launcher.transfer.TransferTexts.ENGLISH;

import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.launcher.cli.command.CommandFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that names the encryption configurations of a Kubernetes API server. */
final class EncryptionOption {
    @Option(
            names = "--encryption-config",
            paramLabel = "CONFIG",
            description =
                    "The Kubernetes API server's encryption configuration, to read encrypted objects; can be repeated.")
    private List<Path> files = new ArrayList<>();

    List<Path> files() {
        return files;
    }

    EncryptionKeys read() throws CommandFailure {
        EncryptionKeys keys = EncryptionKeys.NONE;
        for (Path file : files) {
            try {
                keys = keys.and(EncryptionKeys.read(file));
            } catch (InvalidFileException e) {
                throw new CommandFailure(e.describe(ENGLISH));
            } catch (EncryptionKeys.InvalidException e) {
                throw new CommandFailure(file + ": " + e.describe(ENGLISH));
            }
        }
        return keys;
    }
}
