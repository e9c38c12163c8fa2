package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.keyspace.undo.ModelCluster.Entry;
import io.e3fx.keyspace.undo.ModelCluster.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Verifies each revision that the app created. All written values are unique, so a key that holds the expected value
 * has not been overwritten by another client.
 */
final class ModelOracle {

    /** A placeholder lease ID in an expected edit. It matches whichever new lease the app grants. */
    static final long NEW_LEASE = -1;

    /** The change of one key. */
    record Edit(String key, Optional<Entry> before, Optional<Entry> after) {

        Edit inverse() {
            return new Edit(key, after, before);
        }

        boolean changesLease() {
            return before.isPresent()
                    && after.isPresent()
                    && before.get().lease() != after.get().lease();
        }

        boolean allows(Edit actual) {
            boolean isNewLease = after.isPresent()
                    && after.get().lease() == NEW_LEASE
                    && actual.after.isPresent()
                    && actual.after.get().value().equals(after.get().value())
                    && actual.after.get().lease() != 0
                    && actual.after.get().lease() != before.map(Entry::lease).orElse(0L);
            return key.equals(actual.key) && before.equals(actual.before) && (isNewLease || after.equals(actual.after));
        }
    }

    /**
     * The outcome of the requested groups of edits. The edits of a group must be applied in one revision.
     *
     * @param applied the groups that the app applied
     * @param preempted the requested deletes that a concurrent client made first. If a response is lost, the app cannot
     *     know which client deleted the key
     * @param left the groups that were not applied
     * @param foreignKeys the keys that the concurrent client wrote
     */
    record Verdict(
            List<List<Edit>> applied, List<List<Edit>> preempted, List<List<Edit>> left, Set<String> foreignKeys) {}

    private final ModelCluster cluster;
    private final String directory;

    ModelOracle(ModelCluster cluster, String directory) {
        this.cluster = cluster;
        this.directory = directory;
    }

    /**
     * Checks that the app's revisions after {@code sinceRevision} contain only requested edits. Each group of edits
     * must be applied in one revision, and at most once.
     */
    Verdict judge(List<List<Edit>> requested, long sinceRevision, Set<Long> foreignRevisions) {
        List<List<Edit>> left = new ArrayList<>(requested);
        List<List<Edit>> applied = new ArrayList<>();
        Set<Edit> foreign = new HashSet<>();
        Map<String, Entry> before = cluster.snapshot(directory, sinceRevision).keys();
        long newest = cluster.revision();
        for (long revision = sinceRevision + 1; revision <= newest; revision++) {
            Snapshot after = cluster.snapshot(directory, revision);
            Map<String, Edit> edits = edits(before, after);
            before = after.keys();
            if (foreignRevisions.contains(revision)) {
                foreign.addAll(edits.values());
                continue;
            }
            for (List<Edit> group : List.copyOf(left)) {
                if (group.stream()
                        .allMatch(edit -> edits.containsKey(edit.key()) && edit.allows(edits.get(edit.key())))) {
                    left.remove(group);
                    applied.add(
                            group.stream().map(edit -> edits.remove(edit.key())).toList());
                }
            }
            assertThat(edits.values())
                    .as(
                            "a value lost, a lease changed or a write overwritten at revision %d; requested: %s",
                            revision, requested)
                    .isEmpty();
        }
        List<List<Edit>> preempted = left.stream().filter(foreign::containsAll).toList();
        left.removeAll(preempted);
        return new Verdict(
                applied, preempted, left, foreign.stream().map(Edit::key).collect(Collectors.toSet()));
    }

    private static Map<String, Edit> edits(Map<String, Entry> before, Snapshot snapshot) {
        Map<String, Entry> after = snapshot.keys();
        Set<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        Map<String, Edit> edits = new TreeMap<>();
        for (String key : keys) {
            if (!after.containsKey(key) || snapshot.written().contains(key)) {
                edits.put(
                        key, new Edit(key, Optional.ofNullable(before.get(key)), Optional.ofNullable(after.get(key))));
            }
        }
        return edits;
    }
}
