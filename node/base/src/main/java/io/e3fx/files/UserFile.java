package io.e3fx.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads files that the user specifies, with error messages suitable for display. */
public final class UserFile {
    private UserFile() {}

    /**
     * Reads a whole file of at most {@code maxBytes} bytes.
     *
     * @throws IOException with a one-line message for the user, such as {@code open x.pem: no such file or directory}
     */
    public static byte[] read(Path path, int maxBytes) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(path)) {
            bytes = in.readNBytes(maxBytes + 1);
        } catch (IOException e) {
            throw failure(path, e);
        }
        if (bytes.length > maxBytes) {
            throw new IOException("read " + path + ": more than " + maxBytes + " bytes");
        }
        return bytes;
    }

    /** Wraps a failure to open or read a file in an exception with a one-line message for the user. */
    public static IOException failure(Path path, IOException e) {
        String line = switch (e) {
            case NoSuchFileException _ -> "open " + path + ": no such file or directory";
            // Windows reports a directory as "access denied".
            case IOException _ when Files.isDirectory(path) -> "read " + path + ": is a directory";
            case AccessDeniedException _ -> "open " + path + ": permission denied";
            default -> "read " + path + ": " + e.getMessage();
        };
        return new IOException(line, e);
    }
}
