package io.e3fx.app.page;

import io.e3fx.client.tree.TreePath;
import java.util.List;

/** A navigation target in another feature, usable without depending on it. {@link ToolPanes#follow} opens a link. */
public sealed interface Link {

    record SignIn() implements Link {}

    record Lease(long id) implements Link {}

    record MemberLog(String member) implements Link {}

    /** The preview of restoring keys from a snapshot. Empty {@code paths} means all keys. */
    record Restore(ShownCluster snapshot, List<TreePath> paths) implements Link {}
}
