package io.e3fx.app.keys.importexport;

import io.e3fx.app.paste.PastedPuts;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.PastedText;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.keyspace.task.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides how a file or a pasted text is read for a tab. Blocks. Immutable. */
record ImportReader(Format format, boolean isV2, TabAddresses addresses, Messages texts) {

    enum Format {
        DETECT,
        JSON,
        YAML,
        CSV,
        ENV,
        PROPERTIES,
        COMMANDS
    }

    private static final Pattern WRITE = Pattern.compile("(?U)\\s(put|set|mk|update|del|rm|txn)\\s");

    /** Decides once, for the whole text, whether it is a script or data, whose values may mention etcdctl too. */
    static Format formatOf(String pasted) {
        boolean mayWrite = pasted.contains("etcdctl") && WRITE.matcher(pasted).find();
        return mayWrite && !PastedText.isData(pasted) ? Format.COMMANDS : Format.DETECT;
    }

    ImportSource read(Path file) throws InvalidFileException {
        boolean isScript = format == Format.DETECT ? file.toString().endsWith(".sh") : format == Format.COMMANDS;
        return isScript && !Files.isDirectory(file)
                ? commands(UserFiles.text(file))
                : new ImportSource.OnDisk(file, fileFormat());
    }

    ImportSource read(String text) throws InvalidFileException {
        if (text.isBlank()) {
            throw new InvalidFileException(InvalidFileException.Fault.EMPTY_TEXT);
        }
        boolean isScript = (format == Format.DETECT ? formatOf(text) : format) == Format.COMMANDS;
        return isScript ? commands(text) : new ImportSource.Text(text, fileFormat());
    }

    private ImportSource.Parsed commands(String text) throws InvalidFileException {
        return PastedPuts.read(text, isV2, addresses, texts);
    }

    private Optional<FileFormat> fileFormat() {
        return switch (format) {
            case DETECT, COMMANDS -> Optional.empty();
            case JSON -> Optional.of(FileFormat.NESTED_JSON);
            case YAML -> Optional.of(FileFormat.YAML);
            case CSV -> Optional.of(FileFormat.CSV);
            case ENV -> Optional.of(FileFormat.ENV);
            case PROPERTIES -> Optional.of(FileFormat.PROPERTIES);
        };
    }
}
