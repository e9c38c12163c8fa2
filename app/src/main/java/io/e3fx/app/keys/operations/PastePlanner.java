package io.e3fx.app.keys.operations;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Plans a paste with the values that were copied. It prefers the current keys while they are unchanged, because only
 * those have TTLs and survive a compaction. Created on the FX thread; immutable.
 */
final class PastePlanner implements TransferDialog.PlanSource {

    private final CopiedKeys copied;
    private final TreePlanner planner;
    private final KeyAccess source;
    private final Optional<KeyAccess> history;
    private final Plan.Kind currentKind;
    private final Plan.Kind pastKind;

    PastePlanner(CopiedKeys copied, KeyspaceSession target, TreePlanner planner) {
        this.copied = copied;
        this.planner = planner;
        KeyspaceSession from = copied.selection().cluster().session();
        source = copied.selection().committedKeys();
        history = from.pastRevisions()
                .filter(_ -> copied.revision().isPresent())
                .map(revisions -> revisions.keysAt(copied.revision().getAsLong()));
        currentKind = from.equals(target) ? Plan.Kind.COPY : OperationCommands.copyKind(from, target);
        pastKind = currentKind == Plan.Kind.COPY ? Plan.Kind.RESTORE : Plan.Kind.FROM_SNAPSHOT;
    }

    Plan.Kind kind() {
        return copied.selection().source().isPast() ? pastKind : currentKind;
    }

    @Override
    public Plan plan(Transfer transfer, Consumer<ReadProgress> progress) throws EtcdException, InterruptedException {
        TreePlanner reporting = planner.withProgress(progress);
        if (!copied.selection().source().isPast() && history.isPresent() && hasChangedSince(history.get())) {
            return reporting.plan(history.get(), new Transfer(pastKind, transfer.routes()));
        }
        return reporting.plan(source, transfer);
    }

    private boolean hasChangedSince(KeyAccess past) throws EtcdException, InterruptedException {
        try {
            LongSummaryStatistics now = modRevisions(source);
            return now.getMax() > copied.revision().getAsLong()
                    || now.getCount() != modRevisions(past).getCount();
        } catch (EtcdException failure) {
            if (failure.is(EtcdException.Reason.NOT_FOUND)) {
                return true;
            }
            if (failure.is(EtcdException.Reason.COMPACTED)) {
                return false;
            }
            throw failure;
        }
    }

    private LongSummaryStatistics modRevisions(KeyAccess keys) throws EtcdException, InterruptedException {
        LongSummaryStatistics revisions = new LongSummaryStatistics();
        Walk withoutValues = new Walk(copied.paths(), Walk.Mode.ONE_REVISION, false);
        var _ = keys.inBulk().keys().walk(withoutValues, row -> revisions.accept(row.modRevision()));
        return revisions;
    }

    @Override
    public String note(Plan plan, Texts texts) {
        if (plan.kind() == pastKind && copied.revision().isPresent()) {
            return texts.get("paste.past", revisionText());
        }
        char separator = copied.paths().getFirst().separator();
        long changed = plan.puts().stream()
                .filter(item -> isNewer(item.source(), separator))
                .count();
        return texts.ifAny("paste.changed", changed);
    }

    private boolean isNewer(KeyEntry key, char separator) {
        OptionalLong shown =
                copied.selection().modRevision(TreePath.of(key.key().bytes(), separator));
        return key.modRevision() > copied.revision().orElse(shown.orElse(Long.MAX_VALUE));
    }

    @Override
    public String describe(EtcdException failure, PageContext context) {
        return failure.is(EtcdException.Reason.COMPACTED) && copied.revision().isPresent()
                ? context.texts().get("paste.compacted", revisionText())
                : PlanWarnings.failure(failure, context);
    }

    private String revisionText() {
        return String.valueOf(copied.revision().getAsLong());
    }
}
