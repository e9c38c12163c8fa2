package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.changes.UndoViewModel;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.client.ApiVersion;
import java.util.EnumMap;
import java.util.Map;

/**
 * The undo histories of a tab's replaced pages. The next page of the same API gets one only after it has connected to
 * the same cluster. Confined to the FX thread.
 */
final class KeptHistories implements AutoCloseable {

    private record Kept(KeyspaceSession session, UndoViewModel changes) {}

    private final Map<ApiVersion, Kept> waiting = new EnumMap<>(ApiVersion.class);
    private final Runnable reportLoss;

    /** {@code reportLoss} runs when a history ends because the tab has connected to another cluster. */
    KeptHistories(Runnable reportLoss) {
        this.reportLoss = reportLoss;
    }

    /** Takes the history of a page that is about to be closed. */
    void keep(ClusterViewModel page) {
        if (waiting.containsKey(api(page))) {
            // The page has never connected, as after a wrong password.
            return;
        }
        ConnectionStatus status = page.statusProperty().get();
        if (status.isDifferentCluster() || status.rollback().isPresent()) {
            // A restored cluster can catch up with its old revision, so a later page could not tell.
            return;
        }
        if (page.session().clusterId().isPresent()) {
            waiting.put(api(page), new Kept(page.session(), page.handOverChanges()));
        }
    }

    /** Moves all histories to the pages that replace these. */
    void moveTo(KeptHistories next) {
        next.waiting.putAll(waiting);
        waiting.clear();
    }

    /** Gives a new page its history once it has connected. */
    void offer(ClusterViewModel page) {
        Kept kept = waiting.get(api(page));
        if (kept == null) {
            return;
        }
        page.changes().follow(kept.changes());
        page.whileOpen(page.statusProperty().subscribe(status -> {
            if (status.isConnected() && waiting.remove(api(page), kept)) {
                if (page.session().continues(kept.session())) {
                    page.changes().takeOver(kept.changes());
                } else if (isLostUnannounced(kept, page)) {
                    reportLoss.run();
                }
                kept.changes().close();
            }
        }));
    }

    /** A reset of a local cluster and a rollback have their own messages. */
    private static boolean isLostUnannounced(Kept kept, ClusterViewModel page) {
        if (page.memberActions().isLocal() || page.session().hasSameKeys(kept.session())) {
            return false;
        }
        return !kept.changes().journalProperty().get().entries().isEmpty();
    }

    @Override
    public void close() {
        waiting.values().forEach(kept -> kept.changes().close());
        waiting.clear();
    }

    private static ApiVersion api(ClusterViewModel page) {
        return page.session().access().api();
    }
}
