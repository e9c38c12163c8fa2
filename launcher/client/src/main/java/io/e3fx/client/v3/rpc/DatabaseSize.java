package io.e3fx.client.v3.rpc;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Measures the database for all readers of a client, because counting its keys makes etcd walk the whole index.
 * Thread-safe.
 */
public final class DatabaseSize {

    /** A database of up to this size can be loaded whole, so its keys are not counted. */
    public static final long SMALL_BYTES = 16 << 20;

    private static final Duration MAX_SIZE_AGE = Duration.ofSeconds(2);
    private static final Duration MAX_COUNT_AGE = Duration.ofMinutes(1);

    /**
     * A measurement.
     *
     * @param bytes the bytes in use, which include old revisions
     * @param keys 0 if the database is small
     */
    public record Measured(long bytes, long keys) {}

    private final ReentrantLock lock = new ReentrantLock();
    private Optional<Measured> last = Optional.empty();
    private Optional<Long> sizedNanos = Optional.empty();
    private long countedNanos;

    /** Returns empty if the user may not read the size or count all keys. */
    Optional<Measured> read(V3Calls calls) throws EtcdException, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (sizedNanos.isEmpty()
                    || calls.scheduler().since(sizedNanos.get()).compareTo(MAX_SIZE_AGE) > 0) {
                last = measure(calls);
                sizedNanos = Optional.of(calls.scheduler().nanoTime());
            }
            return last;
        } finally {
            lock.unlock();
        }
    }

    private Optional<Measured> measure(V3Calls calls) throws EtcdException, InterruptedException {
        try {
            StatusResponse status = calls.call(V3Method.STATUS, StatusRequest.getDefaultInstance())
                    .value();
            long bytes = status.getDbSizeInUse() > 0 ? status.getDbSizeInUse() : status.getDbSize();
            if (bytes <= SMALL_BYTES) {
                return bytes > 0 ? Optional.of(new Measured(bytes, 0)) : Optional.empty();
            }
            long keys = last.map(Measured::keys).orElse(0L);
            if (keys > 0 && calls.scheduler().since(countedNanos).compareTo(MAX_COUNT_AGE) < 0) {
                return Optional.of(new Measured(bytes, keys));
            }
            if (!calls.readableOf(ByteRange.ALL).equals(List.of(ByteRange.ALL))) {
                return Optional.empty();
            }
            RangeRequest all = RangeRequest.newBuilder()
                    .setKey(ByteRange.ALL.key())
                    .setRangeEnd(ByteRange.ALL.rangeEnd())
                    .setCountOnly(true)
                    .build();
            keys = calls.call(V3Method.RANGE, all).value().getCount();
            countedNanos = calls.scheduler().nanoTime();
            return Optional.of(new Measured(bytes, keys));
        } catch (RejectedException | UnexpectedReplyException _) {
            // Some releases allow Status only for root. A failure that also affects pages is reported by the next one.
            return Optional.empty();
        }
    }
}
