package io.e3fx.keyspace.v2;

import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.DirectoryNode;
import java.util.Optional;

/** What a write did to a v2 directory. */
public enum DirectoryChange {
    NONE,
    CREATED,
    UPDATED,
    DELETED,
    REPLACED_KEY,
    REPLACED_BY_KEY;

    public static DirectoryChange of(Optional<Stored> before, Optional<Stored> after) {
        if (before.filter(DirectoryNode.class::isInstance).isPresent()) {
            return after.map(node -> node instanceof DirectoryNode ? UPDATED : REPLACED_BY_KEY)
                    .orElse(DELETED);
        }
        if (after.filter(DirectoryNode.class::isInstance).isPresent()) {
            return before.isPresent() ? REPLACED_KEY : CREATED;
        }
        return NONE;
    }

    public boolean isReplacement() {
        return this == REPLACED_KEY || this == REPLACED_BY_KEY;
    }
}
