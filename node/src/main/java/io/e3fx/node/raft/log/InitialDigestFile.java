package io.e3fx.node.raft.log;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.raft.settings.RaftSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.OptionalLong;

/**
 * Stores a digest of the state to which an initial member applies the log, as 16 hexadecimal digits. Members that apply
 * one log to different states diverge, so their handshakes compare it.
 */
public final class InitialDigestFile {
    /** The digest of a member that starts without a snapshot and without initial revisions. */
    public static final long EMPTY = 0;

    private InitialDigestFile() {}

    public static void write(RaftSettings.Storage storage, long digest) throws IOException {
        AtomicFile.write(path(storage), HexFormat.of().toHexDigits(digest) + "\n");
    }

    /** Returns empty if the member has joined later, was bootstrapped by an earlier release, or the file is corrupt. */
    public static OptionalLong read(RaftSettings.Storage storage) throws IOException {
        try {
            String text = Files.readString(path(storage), StandardCharsets.ISO_8859_1);
            return text.matches("[0-9a-f]{16}\n")
                    ? OptionalLong.of(HexFormat.fromHexDigitsToLong(text.strip()))
                    : OptionalLong.empty();
        } catch (NoSuchFileException _) {
            return OptionalLong.empty();
        }
    }

    private static Path path(RaftSettings.Storage storage) {
        return storage.peers().resolveSibling("initial-digest");
    }
}
