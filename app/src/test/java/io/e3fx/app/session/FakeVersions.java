package io.e3fx.app.session;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Write;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keys whose version n was written at revision 10 n, and a record of the reads. */
public final class FakeVersions implements PastRevisions {

    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final String padding;
    private volatile long compacted;

    public FakeVersions(int paddingBytes) {
        padding = "x".repeat(paddingBytes);
    }

    public KeyNode version(String key, long version) {
        return new KeyNode(
                Key.of(key),
                Optional.of(Bytes.of("value" + version + padding)),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                10 * version,
                10,
                0,
                version);
    }

    /** Each read as key@revision. */
    public List<String> reads() {
        return reads;
    }

    void compact(long revision) {
        compacted = revision;
    }

    @Override
    public Result<Long> current() {
        throw new AssertionError("an unnecessary request");
    }

    @Override
    public Result<Availability> availability(long revision) {
        throw new AssertionError("an unnecessary request");
    }

    @Override
    public KeyAccess keysAt(long revision) {
        return new KeyAccess() {
            @Override
            public Result<List<KeyNode>> readAll(List<Key> keys) {
                reads.add(keys.getFirst() + "@" + revision);
                return revision < compacted
                        ? new Result.Failed<>(new Problem.Refused(new EtcdError(
                                400,
                                OptionalInt.of(ErrorCode.EVENT_INDEX_CLEARED),
                                "compacted",
                                Optional.empty(),
                                OptionalLong.empty())))
                        : new Result.Done<>(List.of(version(keys.getFirst().text(), revision / 10)));
            }

            @Override
            public ReadResult list(Key directory, Listing listing) {
                throw new AssertionError("a listing is unbounded");
            }

            @Override
            public WriteResult write(Write write) {
                throw new AssertionError("a past revision was written to");
            }
        };
    }
}
