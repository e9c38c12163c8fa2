package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/** A secret that the running member shares with programs that may read its data directory. */
public final class SecretFile {
    private static final int BYTES = 32;

    private SecretFile() {}

    /**
     * Makes a new secret in place of an older one. The file is there as a whole or not at all, and at no time may anybody but
     * its owner read it, where the file system knows of that.
     *
     * @param file its place; its folder is there
     * @return 256 random bits as 64 lower-case hex digits; the file has a newline behind them
     */
    public static String create(Path file) throws IOException {
        byte[] bits = new byte[BYTES];
        new SecureRandom().nextBytes(bits);
        String secret = HexFormat.of().formatHex(bits);
        AtomicFile.writeSecret(file, secret + "\n");
        return secret;
    }
}
