package io.e3fx.app.keys.tree;

import io.e3fx.app.session.history.KeyChange;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys that were added, changed or deleted since a revision. Not thread-safe. */
public final class ChangeMarks {

    /** Counts of added, changed and deleted keys. A key that was added and then deleted is not counted. */
    public record Tally(int added, int changed, int deleted) {
        public static final Tally NONE = new Tally(0, 0, 0);

        /** Describes the non-zero counts in one sentence. */
        public String describe(Texts texts) {
            String parts = Stream.of(
                            texts.get("travel.since.added", added),
                            texts.get("travel.since.changed", changed),
                            texts.get("travel.since.deleted", deleted))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(texts.get("travel.since.between")));
            return parts.isEmpty() ? texts.get("travel.since.none") : texts.get("travel.since", parts);
        }

        private Tally plus(Tally other, int sign) {
            return new Tally(
                    added + sign * other.added, changed + sign * other.changed, deleted + sign * other.deleted);
        }
    }

    /**
     * The maximum number of rows for added keys in one directory. The directory's change count still includes every
     * added key.
     */
    private static final int MAX_ADDED_ROWS = 500;

    private final long revision;
    private final Map<Bytes, Tally> keys = new HashMap<>();
    private final Map<TreePath, Tally> directories = new HashMap<>();
    private final Map<TreePath, Set<TreePath>> childrenWithAdditions = new HashMap<>();

    public ChangeMarks(long revision) {
        this.revision = revision;
    }

    /** Records a change. The changes of each key must arrive oldest first. */
    public void accept(KeyChange change) {
        if (change.revision() <= revision) {
            return;
        }
        Tally before = of(change.key(), false);
        boolean existed = before.equals(Tally.NONE) ? !change.isCreate() : before.added() == 0;
        int exists = change.isDelete() ? 0 : 1;
        Tally after = existed ? new Tally(0, exists, 1 - exists) : new Tally(exists, 0, 0);
        keys.put(change.key().bytes(), after);
        Tally difference = after.plus(before, -1);
        for (TreePath child = change.key(); !child.isRoot(); child = child.parent()) {
            directories.merge(child.parent(), difference, (sum, more) -> sum.plus(more, 1));
            if (!existed) {
                Set<TreePath> siblings = childrenWithAdditions.computeIfAbsent(child.parent(), _ -> new TreeSet<>());
                var _ = of(child, true).added() > 0 ? siblings.add(child) : siblings.remove(child);
            }
        }
    }

    public Tally of(TreePath path, boolean isDirectory) {
        Tally own = keys.getOrDefault(path.bytes(), Tally.NONE);
        return isDirectory ? own.plus(directories.getOrDefault(path, Tally.NONE), 1) : own;
    }

    public int addedBelow(TreePath directory) {
        return directories.getOrDefault(directory, Tally.NONE).added();
    }

    /**
     * Extends the listing of a past revision with a row for each child that was created later. These rows have no
     * value.
     */
    Children withAdded(TreePath directory, Children listed) {
        Children all = listed;
        for (TreePath child : childrenWithAdditions.getOrDefault(directory, Set.of())) {
            if (all.size() == listed.size() + MAX_ADDED_ROWS) {
                break;
            }
            if (listed.indexOf(child) < 0) {
                all = all.plus(new TreeEntry(
                        child, addedBelow(child) > 0, "", 0, Optional.empty(), 0, 0, 0, Optional.empty()));
            }
        }
        return all;
    }
}
