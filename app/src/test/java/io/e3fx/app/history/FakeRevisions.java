package io.e3fx.app.history;

import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.PastRevisions;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.Result;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Revisions in memory, from 1 on. */
final class FakeRevisions implements PastRevisions {

    static final Problem COMPACTED = new Problem.Refused(new EtcdError(
            400, OptionalInt.of(ErrorCode.EVENT_INDEX_CLEARED), "compacted", Optional.empty(), OptionalLong.empty()));

    private final List<FakeKeys> revisions = new ArrayList<>();
    private final List<String> batches = new ArrayList<>();
    private volatile long oldest = 1;

    /** Adds a revision that has exactly these keys and values. */
    void add(Map<String, String> entries) {
        FakeKeys keys = new FakeKeys();
        entries.forEach(keys::put);
        revisions.add(keys);
    }

    void compact(long revision) {
        oldest = revision;
    }

    /** The size and revision of each batch read. */
    List<String> batches() {
        return batches;
    }

    @Override
    public Result<Long> current() {
        return new Result.Done<>((long) revisions.size());
    }

    @Override
    public Result<Availability> availability(long revision) {
        long current = revisions.size();
        if (revision > current) {
            return new Result.Done<>(new Availability.Future(current));
        }
        return new Result.Done<>(
                revision < oldest ? new Availability.Compacted(oldest, current) : new Availability.Available(current));
    }

    @Override
    public KeyAccess keysAt(long revision) {
        FakeKeys keys = revisions.get((int) revision - 1);
        return new KeyAccess() {
            @Override
            public ReadResult list(Key directory, Listing listing) {
                return revision < oldest ? new ReadResult.Failed(COMPACTED) : keys.list(directory, listing);
            }

            @Override
            public Result<List<KeyNode>> readAll(List<Key> wanted) {
                batches.add(wanted.size() + "@" + revision);
                List<KeyNode> nodes = new ArrayList<>();
                for (Key key : wanted) {
                    if (keys.read(key) instanceof ReadResult.Found(KeyNode node, long _) && !node.isDirectory()) {
                        nodes.add(node);
                    }
                }
                return revision < oldest ? new Result.Failed<>(COMPACTED) : new Result.Done<>(nodes);
            }

            @Override
            public WriteResult write(Write write) {
                throw new AssertionError("a past revision was written to");
            }
        };
    }
}
