package io.e3fx.keyspace.tree;

import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.keyspace.plan.Plan;
import java.util.List;
import java.util.OptionalLong;

/** Converts the rows of a tree, where a directory stands for a prefix, into a plan. Stateless. */
public final class PlanRows {

    private PlanRows() {}

    /**
     * Returns a plan that deletes the rows. Directories are deleted recursively, which v2 cannot guard; the
     * plans of a {@link DeletePreview} can. A key is deleted only if it has not changed since it was shown.
     *
     * @param revision the v3 revision of the preview. A key that was written to one of the directories after this
     *     revision is not deleted, and is reported as a failure.
     */
    public static Plan deleting(List<KeyNode> rows, OptionalLong revision) {
        return Plan.deleting(rows.stream()
                .<Write>map(row -> row instanceof DirectoryNode
                        ? row.path().deleteAll(revision)
                        : new Write.Delete(row.path().key(), Guard.modRevision(row.modRevision())))
                .toList());
    }
}
