package io.e3fx.node.raft.log;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.settings.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.ratis.server.protocol.TermIndex;

/** Repairs what a crash has left of log and term, before Ratis reads them. */
public final class LogRecovery {
    private LogRecovery() {}

    /**
     * Repairs them.
     *
     * @param storage where log and snapshots are kept
     * @param snapshots those of this member
     * @param group the number by which Ratis names the folder of the log
     * @param self this member
     * @param repaired hears of each repair, in one line
     * @throws IOException with one line for the user: entries are missing, or a file cannot be read or written
     */
    public static void run(
            RaftSettings.Storage storage, SnapshotFiles snapshots, UUID group, MemberId self, Consumer<String> repaired)
            throws IOException {
        RaftLogTail.repair(storage.log())
                .ifPresent(where -> repaired.accept("truncated a partial write left by a crash: " + where));
        TermIndex snapshot = snapshots.newestEntry();
        LogFiles files = LogFiles.in(storage.log());
        long lastTerm = Math.max(files.lastTerm().orElse(0), snapshot.getTerm());
        if (files.follow(storage.snapshots(), snapshot.getIndex())) {
            repaired.accept("deleted a stale log left by a crash; a newer snapshot supersedes it");
        }
        Path current = storage.log().resolve(group.toString()).resolve("current");
        if (lastTerm > 0 && new TermFile(current).catchUp(lastTerm, self)) {
            repaired.accept("restored term " + lastTerm + ", which was lost in a crash");
        }
    }
}
