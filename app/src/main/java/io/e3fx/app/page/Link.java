package io.e3fx.app.page;

import io.e3fx.client.tree.TreePath;
import java.util.List;

/** A way into a feature for code that does not know the feature. {@link ToolPanes#follow} opens it. */
public sealed interface Link {

    record SignIn() implements Link {}

    record Lease(long id) implements Link {}

    record MemberLog(String member) implements Link {}

    /** The preview of a restore from a snapshot; of all its keys if {@code paths} is empty. */
    record Restore(ShownCluster snapshot, List<TreePath> paths) implements Link {}
}
