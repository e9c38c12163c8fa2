package io.e3fx.app.session;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Retries;
import io.e3fx.launcher.client.SubtreeListing;
import io.e3fx.launcher.client.Transactional;
import io.e3fx.launcher.client.Transactional.Changes;
import io.e3fx.launcher.client.http.RawRequest;

/** The reads that only a keyspace with revisions and transactions has. They block. Thread-safe. */
public final class Revisions {

    private final Transactional transactions;
    private final SubtreeListing pages;
    private final Retries retries;

    Revisions(Transactional transactions, SubtreeListing pages, Retries retries) {
        this.transactions = transactions;
        this.pages = pages;
        this.retries = retries;
    }

    /** Lists everything below a directory in pages, and returns whether there is anything. */
    Result<Boolean> listAll(Key directory, Listing listing) throws InterruptedException {
        return Result.of(() -> retries.read(() -> pages.listAll(directory, listing)));
    }

    /** The keys that a directory delete removed at this revision. */
    public Changes deletedBy(Key directory, long revision, SubtreeReader.Bounds bounds) {
        try {
            return transactions.deletedBy(directory, revision, bounds.maxNodes(), bounds.maxValueBytes(), retries);
        } catch (InterruptedException _) {
            return interrupted(directory);
        }
    }

    /** The keys that a request of the JSON gateway changed at this revision. */
    public Changes changedBy(RawRequest request, long revision, SubtreeReader.Bounds bounds) {
        try {
            return transactions.changedBy(
                    request.path(),
                    request.bodyText().orElse("{}"),
                    revision,
                    bounds.maxNodes(),
                    bounds.maxValueBytes(),
                    retries);
        } catch (InterruptedException _) {
            return interrupted(Key.ROOT);
        }
    }

    private static Changes interrupted(Key key) {
        Thread.currentThread().interrupt();
        return new Changes.Incomplete(Action.DELETE, key, false);
    }
}
