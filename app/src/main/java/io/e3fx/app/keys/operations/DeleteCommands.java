package io.e3fx.app.keys.operations;

import io.e3fx.app.page.Page;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.tree.CurrentNodes;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Confirms and runs deletes, guarded by what the user was shown. Confined to the FX thread. */
public final class DeleteCommands {
    private final Page page;
    private final ShownCluster cluster;
    private final OperationCommands operations;
    private final Latest deleteReads;

    DeleteCommands(Page page, OperationCommands operations) {
        this.page = page;
        this.operations = operations;
        cluster = page.cluster();
        deleteReads = new Latest(page.context().background());
        page.scope().add(deleteReads::cancel);
    }

    /** Asks whether to delete the selected keys. */
    public void ask(SelectedKeys selection) {
        List<TreePath> paths = OperationCommands.withoutRoot(selection.paths());
        if (paths.isEmpty() && !selection.paths().isEmpty()) {
            page.host().warn(page.text("delete.root"));
            return;
        }
        ShownRevisions shown = ShownRevisions.of(selection.modRevisions());
        Optional<KeyNode> loaded = cluster.editor()
                .stateProperty()
                .get()
                .shown()
                .filter(node -> isOnly(node, paths) && !shown.isModified(node));
        if (loaded.isPresent()) {
            ask(loaded.get());
        } else {
            deleteReads.run(() -> CurrentNodes.read(cluster.access(), paths), reads -> deleteReadable(reads, shown));
        }
    }

    /** Asks whether to delete a node in the version that the user sees. */
    public void ask(KeyNode node) {
        confirm(List.of(node), ShownRevisions.NONE);
    }

    private static boolean isOnly(KeyNode node, List<TreePath> paths) {
        return paths.equals(List.of(node.path()))
                || (node instanceof KeyRow && paths.equals(List.of(node.path().asOwnKey())));
    }

    private void deleteReadable(CurrentNodes reads, ShownRevisions shown) {
        if (!reads.failures().isEmpty()) {
            page.host()
                    .warn(page.text(
                            "delete.skipped",
                            reads.failures().size(),
                            page.describe(reads.failures().getFirst())));
        }
        if (!reads.nodes().isEmpty()) {
            confirm(reads.nodes(), shown);
        }
    }

    private void confirm(List<KeyNode> nodes, ShownRevisions shown) {
        deleteReads.cancel();
        if (!page.safeguard().mayWrite()) {
            return;
        }
        TreePath first = nodes.getFirst().path();
        JournaledKeys keys = operations.newEntry(Activity.WRITE, first.toString());
        DeleteDialog.Actions actions = new DeleteDialog.Actions(
                () -> operations.done(page.text("delete.done", first.toString()), keys.entryNumber()),
                (plan, isUnguarded) -> deleteAll(KeyScope.subject(first, nodes.size()), plan, isUnguarded),
                cluster.session()::revision,
                page.availability()::mayRejectGuardedDeletes,
                page.availability()::isOutOfSpace);
        DeleteDialog dialog = new DeleteDialog(page.host().window(), nodes, shown, keys, page.context(), actions);
        if (page.host().clusters().size() > 1) {
            dialog.nameCluster(page.host().title(cluster));
        }
        dialog.show();
    }

    private void deleteAll(String subject, Plan plan, boolean isUnguarded) {
        Function<KeyAccess, Job> work = operations.applying(plan, /* ignoresQuota= */ false);
        Runnable delete = () -> operations.run(
                new TaskLabel(Activity.DELETE, subject),
                plan.tally(),
                task -> work.apply(isUnguarded ? task.withUnguardedDeletes() : task),
                () -> {});
        page.safeguard().beforeWriting(plan.size().growth(), delete, delete);
    }
}
