package io.e3fx.node;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.stats.Metrics;
import io.e3fx.node.v3.V3Response;

/** Counts the v3 writes that this member applies, whichever member received them. */
record V3OperationCounts(Metrics metrics) implements StateListener {
    @Override
    public void changed(Applied applied, Changes changes) {
        for (V3Response response : changes.v3()) {
            if (response instanceof V3Response.Txn) {
                metrics.txnApplied();
            }
            countWrites(response);
        }
    }

    private void countWrites(V3Response response) {
        switch (response) {
            case V3Response.Put _ -> metrics.putApplied();
            case V3Response.DeleteRange _ -> metrics.deleteApplied();
            case V3Response.Txn txn -> txn.responses().forEach(this::countWrites);
            case V3Response.Range _, V3Response.Alarms _, V3Response.Done _ -> {}
        }
    }

    @Override
    public void replaced(Applied applied) {}
}
