package io.e3fx.keyspace.formats;

import io.e3fx.files.FileText;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads the files that a user supplies. Methods with a {@code Path} parameter may block. Stateless. */
public final class UserFiles {

    /** The maximum file size: enough for {@link Formats#MAX_CHARACTERS} characters in UTF-16. */
    public static final int MAX_BYTES = 2 * Formats.MAX_CHARACTERS;

    /** Characters that some operating systems forbid in file names. */
    private static final String ILLEGAL_CHARACTERS = "[<>:\"/\\\\|?*\\p{Cntrl}\\p{Cs}]";

    /**
     * Matches a reserved Windows device name, such as {@code con}, at the start of a file name. The name is reserved
     * even with an extension.
     */
    private static final String DEVICE =
            "(?i)^(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[0-9\u00b9\u00b2\u00b3])(?= *(\\.|$))";

    /** The link to the current files of a mounted ConfigMap or Secret. Each key is a link that leads through it. */
    private static final String VOLUME_LINK = "..data";

    /** Matches the folder in which the kubelet keeps one version of those files. */
    private static final Pattern VOLUME_VERSION = Pattern.compile("\\.\\.\\d{4}(_\\d\\d){5}\\.\\d+");

    /** Starts the name of a file in which macOS stores the attributes of another. */
    private static final String APPLE_DOUBLE = "._";

    private UserFiles() {}

    /** Converts a name to a file name that is valid on every operating system. */
    public static String fileName(String original) {
        String name = original.replaceAll(ILLEGAL_CHARACTERS, "_").replaceFirst(DEVICE, "$1_");
        if (name.startsWith(APPLE_DOUBLE)) {
            name = "_" + name;
        }
        if (isMetadata(name)) {
            // Append an underscore, because a folder import would otherwise skip the file as metadata.
            return name + "_";
        }
        if (name.isBlank() || name.matches("\\.{1,2}")) {
            return "_";
        }
        // Append an underscore, because Windows would drop a trailing dot or space.
        return name.endsWith(".") || name.endsWith(" ") ? name + "_" : name;
    }

    /** Whether a file or folder of this name belongs to Git, the Finder or the kubelet, so that imports skip it. */
    public static boolean isMetadata(String fileName) {
        return fileName.equals(".git")
                || fileName.equals(".DS_Store")
                || fileName.startsWith(APPLE_DOUBLE)
                || VOLUME_VERSION.matcher(fileName).matches();
    }

    /** Removes a mounted ConfigMap's internal entries from a folder's listing. The other entries lead to their data. */
    public static List<Path> withoutVolumeData(List<Path> listing) {
        Predicate<Path> isVersion =
                file -> VOLUME_VERSION.matcher(file.getFileName().toString()).matches();
        Predicate<Path> isLink = file -> file.endsWith(VOLUME_LINK);
        return listing.stream().anyMatch(isVersion) && listing.stream().anyMatch(isLink)
                ? listing.stream().filter(isVersion.or(isLink).negate()).toList()
                : listing;
    }

    /** Whether an import descends into the file. It follows no link to a folder, except a mounted ConfigMap's. */
    public static boolean isFolder(Path file) {
        try {
            return Files.isDirectory(file)
                    && (!Files.isSymbolicLink(file)
                            || Files.readSymbolicLink(file)
                                    .equals(Path.of(VOLUME_LINK).resolve(file.getFileName())));
        } catch (IOException _) {
            return false;
        }
    }

    /** Reads a file of at most {@link #MAX_BYTES}. */
    public static byte[] bytes(Path file) throws InvalidFileException {
        return bytes(file, MAX_BYTES);
    }

    static byte[] bytes(Path file, int maxBytes) throws InvalidFileException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new InvalidFileException(Fault.TOO_LARGE, file, maxBytes);
            }
            return bytes;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /**
     * Converts a read failure to an exception that says why the file could not be read. The original message is not
     * enough, because for the most common I/O exceptions it is only the path.
     */
    public static InvalidFileException unreadable(Path file, IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> new InvalidFileException(Fault.NOT_FOUND, file);
            case AccessDeniedException _ -> new InvalidFileException(Fault.DENIED, file);
            default -> new InvalidFileException(Fault.UNREADABLE, file, String.valueOf(failure.getMessage()));
        };
    }

    /** Reads a file and decodes it as {@link FileText} does. */
    public static String text(Path file) throws InvalidFileException {
        return text(bytes(file));
    }

    /** Decodes a file as {@link FileText} does. */
    public static String text(byte[] bytes) throws InvalidFileException {
        return switch (FileText.decode(bytes)) {
            case FileText.Decoded(String text) -> text;
            case FileText.OtherEncoding(int line) -> throw new InvalidFileException(Fault.ENCODING, line);
            case FileText.Binary _ -> throw new InvalidFileException(Fault.NOT_TEXT);
        };
    }

    /** Checks the syntax of JSON or YAML text. An error has the same message as in the value editor. */
    public static void checkSyntax(Format format, String text) throws InvalidFileException {
        switch (Formats.check(format, text)) {
            case FormatCheck.Valid _ -> {}
            case FormatCheck.Invalid invalid -> throw syntaxError(invalid);
            case FormatCheck.Unchecked(FormatCheck.Reason reason) ->
                throw reason == FormatCheck.Reason.TOO_DEEP
                        ? new InvalidFileException(Fault.TOO_DEEP, Formats.MAX_DEPTH)
                        : new InvalidFileException(Fault.TOO_LONG, Formats.MAX_CHARACTERS);
        }
    }

    static InvalidFileException syntaxError(FormatCheck.Invalid invalid) {
        return new InvalidFileException(Fault.SYNTAX, invalid.line(), invalid.column(), invalid.message());
    }
}
