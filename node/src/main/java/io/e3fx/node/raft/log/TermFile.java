package io.e3fx.node.raft.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.cluster.MemberId;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.ratis.server.RaftServer;

/**
 * The {@code raft-meta} file, in which Ratis stores the current term and vote. A member that loses them could vote
 * twice in a term (Raft paper, figure 2: persistent state).
 *
 * <p>This class guards against such a loss. Ratis replaces the file by a rename but does not sync the directory, so a
 * power failure may bring back an older version.
 */
final class TermFile {
    private final Path file;

    /** Locates the file in a log directory, which need not exist. */
    TermFile(Path folder) {
        this.file = folder.resolve("raft-meta");
    }

    static TermFile of(RaftServer.Division division) {
        return new TermFile(
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
    }

    /** Whether the file exists. Ratis creates it before writing the first log entry. */
    boolean exists() {
        return Files.exists(file);
    }

    /**
     * Syncs the file's directory. Ratis replaces the file by a rename, which is not durable until the directory is
     * synced.
     */
    void sync() throws IOException {
        AtomicFile.sync(file.resolveSibling("."));
    }

    /**
     * Raises the stored term if it is lower than the term of the last log entry. Must be called before Ratis reads the
     * file.
     *
     * <p>This member may already have voted in the higher term. To prevent a second vote, this method also stores a
     * vote for the member itself.
     *
     * @param term the term of the member's last entry
     * @return whether the file was stale
     */
    boolean catchUp(long term, MemberId self) throws IOException {
        if (!Files.isDirectory(file.resolveSibling(".")) || knownTerm() >= term) {
            return false;
        }
        Properties known = new Properties();
        known.setProperty("term", Long.toString(term));
        known.setProperty("votedFor", self.text());
        AtomicFile.write(file.resolveSibling(file.getFileName() + ".e3fx"), file, out -> known.store(out, null));
        return true;
    }

    /**
     * Returns the stored term. For a corrupt file, returns {@code Long.MAX_VALUE}, so that the file is not overwritten
     * and Ratis reports the corruption.
     */
    private long knownTerm() throws IOException {
        if (!exists()) {
            return 0;
        }
        Properties known = new Properties();
        try (Reader reader = Files.newBufferedReader(file, UTF_8)) {
            known.load(reader);
            return Long.parseLong(known.getProperty("term"));
        } catch (IllegalArgumentException | CharacterCodingException e) {
            return Long.MAX_VALUE;
        }
    }
}
