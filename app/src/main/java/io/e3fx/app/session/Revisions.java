package io.e3fx.app.session;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyRange;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Retries;
import io.e3fx.launcher.client.SubtreeListing;
import io.e3fx.launcher.client.Transactional;
import io.e3fx.launcher.client.Transactional.Changes;
import io.e3fx.launcher.client.http.RawRequest;
import io.e3fx.launcher.client.v3.V3Client;
import io.e3fx.launcher.client.v3.ValueSample;
import java.util.List;
import java.util.function.Predicate;

/** Blocking reads that require revisions and transactions, and so the v3 API. Thread-safe. */
public final class Revisions {

    private final Transactional transactions;
    private final SubtreeListing pages;
    private final Retries retries;

    Revisions(Transactional transactions, SubtreeListing pages, Retries retries) {
        this.transactions = transactions;
        this.pages = pages;
        this.retries = retries;
    }

    /** Lists a key or a whole subtree in pages, and returns whether the path exists. */
    Result<Boolean> listWhole(Key path, Listing listing) throws InterruptedException {
        return Result.of(() -> retries.read(() -> {
            try {
                pages.listWhole(path, listing);
                return true;
            } catch (RefusedException rejected) {
                if (rejected.error().is(ErrorCode.KEY_NOT_FOUND)) {
                    return false;
                }
                throw rejected;
            }
        }));
    }

    /** The ranges that the user may not read. */
    public Result<List<KeyRange>> unreadable() throws InterruptedException {
        return Result.of(() -> retries.read(pages::unreadable));
    }

    public Result<Boolean> hasLease(long lease) throws InterruptedException {
        return Result.of(() -> retries.read(() -> transactions.hasLease(lease)));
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

    /** Counts the readable keys of a directory, with the key that has its name, without reading them. */
    public Result<Long> count(Key directory) throws InterruptedException {
        V3Client client = (V3Client) pages;
        return Result.of(() ->
                retries.read(() -> client.count(directory).value().keys()
                        + (directory.isRoot()
                                ? 0
                                : client.readAll(List.of(directory.own())).size())));
    }

    /** Searches a bounded sample of the values below a directory. */
    Result<ValueSample.Outcome> sample(Key directory, ValueSample.Bounds bounds, Predicate<Bytes> isWanted)
            throws InterruptedException {
        return Result.of(() -> retries.read(() -> new ValueSample((V3Client) pages, bounds).find(directory, isWanted)));
    }

    private static Changes interrupted(Key key) {
        Thread.currentThread().interrupt();
        return new Changes.Incomplete(Action.DELETE, key, false);
    }
}
