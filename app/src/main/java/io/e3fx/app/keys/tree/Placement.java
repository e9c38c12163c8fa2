package io.e3fx.app.keys.tree;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a change does to the rows of one directory, and so whether a name is a key or a directory.
 *
 * <p>A v3 name is a directory if a key lies below it, or if its value is e3w's marker. A key of the same name is then a row
 * of that directory. A delete does not say whether it has emptied a directory; {@link EmptiedDirectories} finds that out.
 *
 * <p>A change may be older than the rows. It can then show an earlier state, until the changes that follow it have been
 * applied.
 */
enum Placement {
    /** Directories are implied by the keys. */
    V3,
    /** Directories are stored, and have their own events. */
    V2;

    /** Returns the rows after a change at or below the directory; the same instance if it does not affect them. */
    Children apply(TreePath directory, Children rows, KeyTree.Change change) {
        TreePath key = change.key();
        if (key.equals(directory)) {
            return this == V3 ? withOwnKey(rows, change) : rows;
        }
        TreePath child = key.ancestorDirectlyBelow(directory);
        Optional<TreeEntry> row = rows.find(child);
        if (!child.equals(key)) {
            return change.isRemoval() ? rows : withKeyBelow(rows, child, row, change.revision());
        }
        if (row.filter(this::hasKeysBelow).isPresent()) {
            return rows;
        }
        return replace(rows, row, change);
    }

    private Children withKeyBelow(Children rows, TreePath child, Optional<TreeEntry> row, long revision) {
        boolean isKnown = switch (this) {
            case V3 -> row.filter(this::hasKeysBelow).isPresent();
            case V2 ->
                row.filter(old -> old.isDirectory() || old.modRevision() > revision)
                        .isPresent();
        };
        return isKnown ? rows : rows.plus(TreeEntry.directory(child, this == V3 ? 0 : revision));
    }

    /** Of v3's directories, only a marker without keys below it has a revision. */
    private boolean hasKeysBelow(TreeEntry row) {
        return this == V3 && row.isDirectory() && row.modRevision() == 0;
    }

    /** A marker stands for the directory itself, so it has no row in it. */
    private static Children withOwnKey(Children rows, KeyTree.Change change) {
        TreeEntry own = change.entry().at(change.key().asOwnKey());
        boolean isRemoval = change.isRemoval() || own.isDirectory();
        return replace(rows, rows.find(own.key()), new KeyTree.Change(own, isRemoval, change.revision()));
    }

    private static Children replace(Children rows, Optional<TreeEntry> row, KeyTree.Change change) {
        long rowRevision = row.map(TreeEntry::modRevision).orElse(0L);
        if (change.isRemoval()) {
            return row.isPresent() && rowRevision <= change.revision() ? rows.minus(change.key()) : rows;
        }
        return rowRevision < change.revision() ? rows.plus(change.entry()) : rows;
    }

    /** Converts an event of this API. */
    KeyTree.Change change(Event event) {
        return new KeyTree.Change(entry(event.storedNode()), event.isDelete(), event.revision());
    }

    List<KeyTree.Change> changes(List<Event> events) {
        return events.stream().map(this::change).toList();
    }

    /** Returns the row of a node that has no keys below it. */
    TreeEntry entry(KeyNode node) {
        if (this == V3 && node instanceof KeyRow row && KeyEntry.isMarker(row)) {
            return TreeEntry.fromDirectoryMarker(row);
        }
        return TreeEntry.of(node);
    }
}
