package io.e3fx.app.keys.operations;

import io.e3fx.app.page.Page;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Retries;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.tree.CurrentNodes;
import io.e3fx.keyspace.tree.ExpiringKeys;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.tree.TtlRun.Change;
import io.e3fx.keyspace.tree.TtlRun.Notice;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Changes the TTLs of selected keys, guarded by what the user was shown. Confined to the FX thread. */
public record TtlCommands(Page page, OperationCommands operations) {

    /** Whether a TTL can be set on the path. A v3 directory is only a prefix, and has none. */
    public static boolean canExpire(ShownCluster cluster, TreePath path) {
        return path.isOwnKey() || cluster.session().has(Trait.DIRECTORIES) || !cluster.isDirectory(path);
    }

    private static List<TreePath> targets(SelectedKeys selection) {
        return OperationCommands.withoutRoot(selection.paths().stream()
                .filter(path -> canExpire(selection.cluster(), path))
                .toList());
    }

    private Impact impact(List<TreePath> paths) {
        // A v2 directory expires with all its keys.
        boolean hasDirectory = paths.stream()
                .anyMatch(path -> !path.isOwnKey() && page.cluster().isDirectory(path));
        return hasDirectory ? Impact.BULK : Impact.ofKeys(paths.size());
    }

    /** Asks for a new TTL. */
    void ask(SelectedKeys selection) {
        List<TreePath> paths = targets(selection);
        if (paths.isEmpty() || !page.safeguard().mayWrite()) {
            return;
        }
        KeyAccess keys = selection.cluster().access();
        read(
                () -> ExpiringKeys.find(keys, paths),
                expiring -> TtlDialog.show(
                        page.host().window(),
                        paths,
                        expiring.mayExist(),
                        page.session().has(Trait.SILENT_REFRESH),
                        page.gate(),
                        impact(paths),
                        page.context().texts(),
                        (change, notice) -> change(selection, change, notice)));
    }

    /** Sets, extends or removes the TTLs. Asks first if keys have changed since they were shown. */
    public void change(SelectedKeys selection, Change change, Notice notice) {
        List<TreePath> paths = targets(selection);
        if (paths.isEmpty() || !page.safeguard().mayWrite()) {
            return;
        }
        KeyAccess keys = selection.cluster().access();
        ShownRevisions shown = ShownRevisions.of(selection.modRevisions());
        List<TreePath> guarded = paths.stream()
                .filter(path -> selection.modRevision(path).isPresent())
                .toList();
        read(() -> CurrentNodes.read(keys, guarded), current -> {
            List<KeyNode> modified =
                    current.nodes().stream().filter(shown::isModified).toList();
            confirmModified(modified, impact(paths), () -> run(paths, shown.waiving(modified), change, notice));
        });
    }

    private void confirmModified(List<KeyNode> modified, Impact impact, Runnable proceed) {
        if (modified.isEmpty()) {
            proceed.run();
            return;
        }
        Texts texts = page.context().texts();
        List<String> lines = new LazyList<>(
                modified.size(), i -> modified.get(i).path() + KeyLines.modified(modified.get(i), texts));
        page.form(Icon.WARNING, "ttl.modified", modified.size())
                .destructive()
                .add(RequestDialog.paths(lines, texts))
                .writing(page.gate(), impact)
                .confirm(proceed);
    }

    private void run(List<TreePath> paths, ShownRevisions shown, Change change, Notice notice) {
        Activity activity = change instanceof Change.Remove ? Activity.REMOVE_TTL : Activity.TTL;
        TaskLabel label =
                new TaskLabel(activity, KeyScope.names(paths, page.context().texts()));
        Function<KeyAccess, Job> work = keys -> new TtlRun(
                keys,
                paths,
                shown,
                change,
                notice,
                OperationLimits.defaults(),
                page.context().clock());
        page.safeguard()
                .beforeDetaching(
                        paths,
                        change instanceof Change.Remove,
                        () -> operations.run(label, KeyTally.of(KeyTally.Effect.UPDATE, paths.size()), work, () -> {}));
    }

    private <T> void read(Retries.Call<T> work, Consumer<T> done) {
        var _ = page.context().background().request(work, page.gate().carry(done), page::warn);
    }
}
