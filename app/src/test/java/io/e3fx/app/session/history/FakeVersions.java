package io.e3fx.app.session.history;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake history in which version {@code n} of each key was written at revision {@code 10 * n}. Records all reads. */
public final class FakeVersions implements PastRevisions {

    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final String padding;
    private volatile long compacted;

    public FakeVersions(int paddingBytes) {
        padding = "x".repeat(paddingBytes);
    }

    public KeyEntry version(String key, long version) {
        return new KeyEntry(
                Key.of(key),
                Optional.of(Bytes.of("value" + version + padding)),
                Optional.empty(),
                Optional.empty(),
                10 * version,
                10,
                0,
                version);
    }

    /** Returns the recorded reads, each formatted as {@code key@revision}. */
    public List<String> reads() {
        return reads;
    }

    void compact(long revision) {
        compacted = revision;
    }

    @Override
    public RevisionChanges changesAt(TreePath top, long revision, RevisionChanges.Effort effort) {
        throw new UnsupportedOperationException("has only the versions of one key");
    }

    @Override
    public Range available(long knownOldest) {
        throw new AssertionError("an unnecessary request");
    }

    @Override
    public KeyAccess keysAt(long revision) {
        return new UnsupportedKeys() {
            @Override
            public List<KeyEntry> readAll(List<Key> keys) throws EtcdException {
                reads.add(keys.getFirst() + "@" + revision);
                if (revision < compacted) {
                    throw new RejectedException(EtcdError.of(Reason.COMPACTED, 400, "compacted"));
                }
                return List.of(version(keys.getFirst().bytes().text(), revision / 10));
            }
        };
    }
}
