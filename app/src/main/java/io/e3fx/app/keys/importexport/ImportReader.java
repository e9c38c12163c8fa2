package io.e3fx.app.keys.importexport;

import io.e3fx.app.paste.ScriptText;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.Readings;
import io.e3fx.keyspace.formats.TextFormat;
import io.e3fx.keyspace.formats.TextReaders;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.keyspace.task.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads a file or a pasted text for a tab. Blocks. Immutable.
 *
 * @param selected the format that the user has selected
 */
record ImportReader(Optional<TextFormat> selected, KeyNaming naming, TabAddresses addresses, Messages texts) {

    ImportSource read(Path file) throws InvalidFileException {
        boolean isScript = selected.map(TextFormat.COMMANDS::equals)
                .orElseGet(() -> file.toString().endsWith(".sh"));
        if (isScript && !Files.isDirectory(file)) {
            return commands(UserFiles.text(file)).read();
        }
        return new ImportSource.OnDisk(file, selected.flatMap(TextFormat::fileFormat));
    }

    Readings readings(String text, ReadOptions options) throws InvalidFileException {
        if (text.isBlank()) {
            throw new InvalidFileException(InvalidFileException.Fault.EMPTY_TEXT);
        }
        if (selected.isPresent()) {
            return Readings.only(selected.get());
        }
        return TextReaders.read(text, commands(text), naming.separator(), options);
    }

    ImportSource read(String text, TextFormat format) throws InvalidFileException {
        Optional<FileFormat> asFile = format.fileFormat();
        return asFile.isPresent()
                ? new ImportSource.Text(text, asFile.get())
                : commands(text).read();
    }

    private ScriptText commands(String text) {
        return new ScriptText(text, naming.hasTextPaths(), addresses, texts);
    }
}
