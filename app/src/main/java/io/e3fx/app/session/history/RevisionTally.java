package io.e3fx.app.session.history;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Summarizes the changes of one revision, however many they are. Not thread-safe. */
public final class RevisionTally {

    private static final int MAX_NAMED_KEYS = 3;

    public enum Kind {
        CREATED,
        CHANGED,
        DELETED
    }

    /**
     * The changes of one kind. Immutable.
     *
     * @param first the first few keys
     * @param common the deepest path that all the keys are at or below
     */
    public record Group(Kind kind, long count, List<TreePath> first, TreePath common) {
        private Group plus(Group next) {
            List<TreePath> named = first;
            if (named.size() < MAX_NAMED_KEYS) {
                named = new ArrayList<>(first);
                named.addAll(next.first);
            }
            return new Group(kind, count + next.count, List.copyOf(named), common.commonPath(next.common));
        }
    }

    private final Map<Kind, Group> groups = new EnumMap<>(Kind.class);

    public void accept(KeyChange change) {
        Kind kind = kindOf(change);
        groups.merge(kind, new Group(kind, 1, List.of(change.key()), change.key()), Group::plus);
    }

    public List<Group> groups() {
        return List.copyOf(groups.values());
    }

    private static Kind kindOf(KeyChange change) {
        if (change.isDelete()) {
            return Kind.DELETED;
        }
        return change.isCreate() ? Kind.CREATED : Kind.CHANGED;
    }
}
