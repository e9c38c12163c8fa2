package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A file with a random secret. The running member thereby shares the secret with any program that has permission to
 * read its data directory.
 */
public final class SecretFile {
    private static final int BYTES = 32;

    private SecretFile() {}

    /**
     * Creates a new secret and replaces the file atomically. Where the file system supports permissions, only the owner
     * can ever read the file.
     *
     * @param file its directory must exist
     * @return 256 random bits as 64 lower-case hex digits; the file also has a trailing newline
     */
    public static String create(Path file) throws IOException {
        byte[] bits = new byte[BYTES];
        new SecureRandom().nextBytes(bits);
        String secret = HexFormat.of().formatHex(bits);
        AtomicFile.writeSecret(file, secret + "\n");
        return secret;
    }
}
