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
 * The file {@code raft-meta}, in which Ratis keeps the member's term and its vote in that term. A member that forgets them
 * could vote twice in a term (Raft paper, figure 2: persistent state). Ratis forces the file, but not the folder in which it
 * renames it, so a power cut may bring an older one back.
 */
final class TermFile {
    private final Path file;

    /**
     * The file of a member.
     *
     * @param folder the folder of the log; need not exist
     */
    TermFile(Path folder) {
        this.file = folder.resolve("raft-meta");
    }

    /** The file of a member that runs. */
    static TermFile of(RaftServer.Division division) {
        return new TermFile(
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
    }

    /** Ratis creates the file before the first entry of the log. */
    boolean exists() {
        return Files.exists(file);
    }

    /** Returns when the renamed file is on the disk. */
    void force() throws IOException {
        AtomicFile.force(file.resolveSibling("."));
    }

    /**
     * Raises the term to that of the log, if the file is older; to be called before Ratis reads it. The sender of an entry
     * was elected in the entry's term, perhaps by this member, so this member votes for nobody else in that term.
     *
     * @param term of the last entry that the member has
     * @param self the member
     * @return whether the file was older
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

    /** The term in the file. A damaged file counts as new: Ratis refuses it with a message. */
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
