package io.e3fx.snapshot;

import io.e3fx.snapshot.BoltReader.Entry;
import io.e3fx.snapshot.BoltReader.Page;
import io.e3fx.snapshot.DamagedDatabase.Root;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * What the unused root pages of a database show about one of its commits. Immutable.
 *
 * @param rootPages those of the newest few earlier commits that have another tree of keys, the newest first
 * @param lostRevisions revisions that an earlier commit had, and that lie outside the commit's tree without a compaction
 */
public record EarlierCommits(List<Long> rootPages, Set<Long> lostRevisions) {
    private static final int MAX_ROOTS = 4;

    public EarlierCommits {
        rootPages = List.copyOf(rootPages);
        lostRevisions = Set.copyOf(lostRevisions);
    }

    /** Reads the whole database, and ignores the commits whose index the WAL does not continue. */
    public static EarlierCommits of(Path database, SnapshotFile commit, LongPredicate isInWal)
            throws IOException, InterruptedException {
        Page top = Objects.requireNonNull(commit.reader().buckets().get(Buckets.KEY));
        List<Long> rootPages = new ArrayList<>();
        Set<Long> revisions = new HashSet<>();
        Set<Long> topOffsets = new HashSet<>(List.of(top.start()));
        try (DatabaseFile file = new DatabaseFile(database, top.file().meta().pageBytes())) {
            BoltReader reader = new BoltReader(file);
            for (Root root : DamagedDatabase.roots(file, isInWal)) {
                if (root.index() >= commit.info().raftIndex() || !isInWal.test(root.index())) {
                    continue;
                }
                try {
                    Page earlierTop =
                            reader.root(Objects.requireNonNull(root.buckets().get(Buckets.KEY)));
                    if (rootPages.size() < MAX_ROOTS && topOffsets.add(earlierTop.start())) {
                        rootPages.add(root.page());
                    }
                    if (hasSameCompaction(reader, root, commit)) {
                        revisions.addAll(revisions(reader, earlierTop));
                    }
                } catch (SnapshotException _) {
                    // A later commit has reused the page for something else.
                }
            }
        }
        return new EarlierCommits(rootPages, outside(commit, top, revisions));
    }

    /**
     * Only a compaction removes rows. If none has run since, every row that the earlier top page names must still exist, even
     * if a later commit has reused that page.
     */
    private static boolean hasSameCompaction(BoltReader reader, Root root, SnapshotFile commit)
            throws IOException, InterruptedException {
        Page meta = reader.root(Objects.requireNonNull(root.buckets().get(Buckets.META)));
        return Buckets.finishedCompaction(SnapshotFile.pairs(reader, meta))
                == commit.info().compactedRevision();
    }

    private static List<Long> revisions(BoltReader reader, Page page) throws IOException, InterruptedException {
        List<byte[]> keys = BoltReader.isLeaf(page)
                ? reader.entries(page).stream().map(Entry::key).toList()
                : BoltReader.children(page).stream().map(BoltReader.Child::key).toList();
        List<Long> revisions = new ArrayList<>();
        for (byte[] key : keys) {
            revisions.add(Buckets.revision(key));
        }
        return revisions;
    }

    private static Set<Long> outside(SnapshotFile commit, Page top, Set<Long> revisions)
            throws IOException, InterruptedException {
        long first = revisions(commit.reader(), top).stream().findFirst().orElse(Long.MAX_VALUE);
        long[] last = {0};
        commit.reader().forLastLeaf(top, entry -> last[0] = Buckets.revision(entry.key()));
        return revisions.stream()
                // An interrupted commit may have written later ones.
                .filter(revision -> revision <= commit.info().revision())
                .filter(revision -> revision < first || revision > last[0])
                .collect(Collectors.toSet());
    }
}
