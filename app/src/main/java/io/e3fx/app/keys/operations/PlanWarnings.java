package io.e3fx.app.keys.operations;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.List;
import java.util.stream.Collectors;

/** Preview warnings about ranges that a plan could not read and leases that it does not preserve. */
public final class PlanWarnings {

    private static final int MAX_NAMED_RANGES = 6;

    private PlanWarnings() {}

    /** Explains why planning failed. */
    public static String failure(EtcdException failure, PageContext context) {
        ShownErrors.logCause(failure);
        if (failure.is(EtcdException.Reason.COMPACTED)) {
            return context.texts().get("plan.compacted");
        }
        if (DiskLists.isDiskFailure(failure)) {
            return context.texts().get("plan.disk", failure.details());
        }
        return failure instanceof TooLargeException tooLarge
                ? context.texts().get("transfer.tooLarge", tooLarge.count())
                : context.failureMessages().apply(failure);
    }

    /** Returns the text to show while a plan is being read. */
    public static String progress(ReadProgress progress, Texts texts) {
        return progress.totalCount() == 0
                ? texts.get("transfer.read", progress.doneCount())
                : texts.get("transfer.progress." + progress.stage(), progress.doneCount(), progress.totalCount());
    }

    /** Returns the warning about the ranges that were not read; empty if there are none. */
    public static String unreadable(Plan plan, Texts texts) {
        return texts.join(
                ranges("plan.unreadable.source", plan.unreadable().source(), texts),
                ranges("plan.unreadable.target", plan.unreadable().target(), texts));
    }

    private static String ranges(String name, List<KeyRange> ranges, Texts texts) {
        String named = ranges.stream()
                .limit(MAX_NAMED_RANGES)
                .map(range -> range.isSingleKey() ? texts.get("plan.unreadable.key", range) : range.toString())
                .collect(Collectors.joining(", "));
        return ranges.isEmpty()
                ? ""
                : texts.get(name, ranges.size(), ranges.size() > MAX_NAMED_RANGES ? named + ", \u2026" : named);
    }

    /** Says that the plan is not atomic; empty if it fits one transaction. */
    public static String atomicity(Plan plan, Texts texts) {
        return plan.needsSeveralTransactions() ? texts.get("plan.notAtomic") : "";
    }

    /** All warnings as one paragraph; empty if there are none. */
    public static String of(Plan plan, Texts texts) {
        int detached = plan.kind().isRestore() ? 0 : plan.detachedCount();
        int changed = plan.changedLeaseCount();
        boolean isChangeExplained = changed == plan.leasesNeedingConsent().taken() || changed == detached;
        return texts.join(
                unreadable(plan, texts),
                plan.with(OnExisting.OVERWRITE).size().warning(texts).orElse(""),
                texts.ifAny("modified.deselected", plan.modifiedRows().cardinality()),
                texts.ifAny("plan.lostBytes", plan.lostBytesRows().cardinality()),
                texts.ifAny("plan.keptLeases", plan.keptTtlCount()),
                texts.ifAny("plan.ignoredTtls", plan.ignoredTtlCount()),
                texts.ifAny("plan.unrenewed", plan.unrenewedCount()),
                RestoredLeaseTexts.warning(plan.leasesNeedingConsent(), texts),
                isChangeExplained ? "" : texts.get("plan.changedLeases", changed),
                texts.ifAny("plan.detached", detached));
    }
}
