package io.e3fx.app.cluster.health;

import io.e3fx.app.session.members.MemberReads;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** Compares a key across members, for tests in other packages. */
public final class MemberComparisonDriver {

    public record Column(String member, Optional<KeyNode> node, boolean isNewest) {}

    private MemberComparisonDriver() {}

    /** Returns the key as each member has it, omitting members that could not be read. */
    public static List<Column> compare(MemberReads reads, ObservedCluster cluster, TreePath key, Scheduler clock) {
        Queue<Runnable> work = new ArrayDeque<>();
        var model = new MemberComparisonViewModel(
                reads, () -> cluster, new Background(work::add, new FxMailbox(clock, Runnable::run)));
        model.setShown(true);
        model.compare(key);
        // Run only the first queued read. Draining the queue would never end, because each read queues another refresh.
        work.remove().run();
        return model.columnsProperty().get().stream()
                .filter(column -> column.verdict() != KeyComparison.Verdict.UNREADABLE)
                .map(column -> new Column(
                        column.read().member().name(),
                        column.read().node(),
                        column.verdict() == KeyComparison.Verdict.NEWEST))
                .toList();
    }
}
