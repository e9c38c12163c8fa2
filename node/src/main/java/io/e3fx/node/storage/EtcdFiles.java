package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.EtcdMember;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * etcd's own files in a data directory. A member bootstraps from them if they are exactly as {@code snapshot restore}
 * wrote them. It only ever reads them.
 *
 * <p>The folder that marks these files as outdated also holds the member's log. etcd exits if it finds that folder. A
 * member rejects any other directory of etcd, and leaves it unchanged.
 *
 * @param dataDir as the user gave it
 * @param wal the value of {@code --wal-dir}, or its default
 */
record EtcdFiles(Path dataDir, Path wal) {
    private static final Logger log = LoggerFactory.getLogger(EtcdFiles.class);

    private static final String NOTICE = "README";

    /** The content of a restored WAL. */
    record Restored(String name, SortedMap<String, List<MemberUrl>> peerUrlsByName, Map<String, MemberId> idsByName) {
        InitialMembers initialMembers(long stateDigest) {
            return new InitialMembers(
                    "", peerUrlsByName, Optional.of(new InitialMembers.Restore(idsByName, stateDigest)));
        }
    }

    Path database() {
        return dataDir.toAbsolutePath().resolve("member/snap/db");
    }

    private Path defaultWal() {
        return dataDir.toAbsolutePath().resolve("member/wal");
    }

    /** Returns the log directory of a member that was bootstrapped from these files. */
    Path memberLog() {
        return wal.resolve(DataDirectory.SUPERSEDED);
    }

    boolean hasWal() throws IOException {
        return !Wal.files(wal).isEmpty() || !Wal.files(defaultWal()).isEmpty();
    }

    /**
     * Reads the members that a restore wrote; empty if there are no files of etcd.
     *
     * @throws IOException with a one-line message if they are not those of a finished restore, or etcd has used them
     */
    Optional<Restored> read() throws IOException {
        if (!Files.exists(database()) && !hasWal()) {
            return Optional.empty();
        }
        List<Path> segments = Wal.files(wal);
        if (segments.isEmpty()) {
            throw rejected("its WAL is not in " + wal + " (check --wal-dir)");
        }
        if (!Files.exists(database())) {
            throw rejected("member/snap/db is missing");
        }
        try (FileChannel segment = FileChannel.open(segments.getLast())) {
            if (segment.tryLock(0, Long.MAX_VALUE, true) == null) {
                throw rejected("etcd is running on it");
            }
        }
        if (segments.size() > 1) {
            throw used();
        }
        try {
            return Optional.of(read(Wal.read(wal, _ -> {})));
        } catch (SnapshotException e) {
            throw unreadable(e);
        } catch (IllegalArgumentException e) {
            throw rejected("its members are invalid (" + e.getMessage() + ")");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + dataDir);
        }
    }

    /** A restore logs one entry of term 1 per member. Any leader after it adds an entry of a later term. */
    private Restored read(Wal entries) throws IOException, InterruptedException {
        if (!entries.damage().isEmpty()) {
            throw rejected("its WAL is corrupt");
        }
        WalRun run = entries.runAfter(0).filter(entries::endsWith).orElseThrow(this::used);
        if (!entries.isRestored()
                || run.lastIndex() != run.membershipChanges().size()
                || run.membershipChanges().stream().anyMatch(change -> change.term() != 1)) {
            throw used();
        }
        try (SnapshotFile database = SnapshotFile.openAtMetaPage(database(), 0)) {
            if (database.info().raftIndex() != run.lastIndex()) {
                throw rejected("member/snap/db does not belong to its WAL");
            }
        }
        Map<Long, EtcdMember> members = new HashMap<>();
        for (WalRun.Entry change : run.membershipChanges()) {
            EtcdMember.apply(change, true, members);
        }
        SortedMap<String, List<MemberUrl>> urls = new TreeMap<>();
        Map<String, MemberId> ids = new HashMap<>();
        for (EtcdMember member : members.values()) {
            urls.put(
                    member.name(),
                    member.peerUrls().stream().map(MemberUrl::new).toList());
            ids.put(member.name(), new MemberId(member.id()));
        }
        EtcdMember self = members.get(entries.memberId());
        Restored restored = new Restored(self == null ? "" : self.name(), urls, ids);
        if (self == null || restored.initialMembers(0).membership().clusterId().value() != entries.clusterId()) {
            throw rejected("its members do not match the IDs in its WAL");
        }
        return restored;
    }

    IOException unreadable(SnapshotException cause) {
        return rejected("member/snap/db is unreadable (" + cause.detail() + ")");
    }

    private IOException used() {
        return rejected("etcd has run on it");
    }

    /** Returns the error for files that a member cannot start from. */
    IOException rejected(String reason) {
        String walFlag = wal.equals(defaultWal()) || !Files.exists(wal) ? "" : " --wal-dir " + wal;
        return new IOException("data directory " + dataDir + " contains etcd's own files, and " + reason
                + "; a member starts only on a new result of 'etcdutl snapshot restore'. To get a snapshot for that or"
                + " for --initial-snapshot, run 'e3fx recover " + dataDir + " OUT.db" + walFlag + "'");
    }

    /**
     * Keeps etcd from starting on its files, which are about to become stale. Without {@code --wal-dir}, etcd would
     * start a new WAL for the database, so the default directory is marked too.
     */
    void supersede() throws IOException {
        for (Path folder : new TreeSet<>(List.of(wal, defaultWal()))) {
            Path marker = folder.resolve(DataDirectory.SUPERSEDED);
            Folders.createPrivate(marker);
            AtomicFile.write(marker.resolve(NOTICE), """
                    An e3fx member was bootstrapped from etcd's files in this data directory, which are now out of date.
                    Do not delete this folder: it may hold the member's log, and it keeps etcd from serving stale data.
                    To return to etcd, run 'etcdctl snapshot save' on the member, and restore that into a new directory.
                    """);
            AtomicFile.sync(folder);
        }
        AtomicFile.sync(defaultWal().resolveSibling("."));
        recordDatabaseTime();
    }

    /** Whether a member's log directory has more than {@link #supersede} and a failed first start leave behind. */
    boolean memberLogHoldsData() throws IOException {
        return LogOwner.holdsData(memberLog(), NOTICE);
    }

    /**
     * Verifies on a restart that no other restore was copied over these files, which the member would ignore. The
     * database is read only if its modification time has changed. It may have been deleted.
     */
    void checkUnchanged(InitialMembers members, DataFolder.IdentitySource source) throws IOException {
        Path notice = memberLog().resolve(NOTICE);
        if (!Files.exists(database())
                || (Files.exists(notice)
                        && Files.getLastModifiedTime(notice).equals(Files.getLastModifiedTime(database())))) {
            return;
        }
        boolean isSame;
        try {
            isSame = source.stateDigest(database(), members.membership())
                    == members.restore().orElseThrow().stateDigest();
        } catch (SnapshotException _) {
            isSame = false;
        }
        if (!isSame) {
            throw new IOException("data directory " + dataDir
                    + " has a member's data, and a member/snap/db other than the one it was bootstrapped from. Restore"
                    + " into an empty directory, or move that file away to keep the member's data");
        }
        log.warn(
                "{} was rewritten with the same data, and is ignored; to roll back, restore into an empty directory",
                database());
        supersede();
    }

    private void recordDatabaseTime() throws IOException {
        Files.setLastModifiedTime(memberLog().resolve(NOTICE), Files.getLastModifiedTime(database()));
    }
}
