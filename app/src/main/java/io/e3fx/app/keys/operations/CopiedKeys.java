package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.browser.TreeDrops;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeySource;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.OptionalLong;

/**
 * A selection that has been cut or copied. Immutable.
 *
 * @param revision the revision that the tab showed; absent if the tab was not live, so that its rows had no common one
 */
public record CopiedKeys(SelectedKeys selection, TreeDrops.Kind kind, OptionalLong revision) {

    /** Call it on the FX thread, when the user cuts or copies. */
    public static CopiedKeys of(SelectedKeys selection, TreeDrops.Kind kind) {
        if (selection.source() instanceof KeySource.Past past) {
            return new CopiedKeys(selection, kind, OptionalLong.of(past.revision()));
        }
        ConnectionStatus status = selection.cluster().statusProperty().get();
        if (status.state() != ConnectionStatus.State.LIVE
                || selection.cluster().session().isSnapshot()) {
            return new CopiedKeys(selection, kind, OptionalLong.empty());
        }
        // A row that has just been read may be ahead of the watch.
        long newest = selection.modRevisions().values().stream().reduce(status.etcdIndex(), Math::max);
        return new CopiedKeys(selection, kind, OptionalLong.of(newest));
    }

    /** The outermost paths, without the root. */
    public List<TreePath> paths() {
        return OperationCommands.withoutRoot(selection.paths());
    }

    /** Whether pasting moves the keys. A paste never deletes keys in another tab or keyspace. */
    public boolean movesWithin(ShownCluster target) {
        return kind == TreeDrops.Kind.MOVE && selection.cluster().equals(target);
    }
}
