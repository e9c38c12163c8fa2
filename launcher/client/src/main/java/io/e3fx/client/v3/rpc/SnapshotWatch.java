package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.messages.Event;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.snapshot.SnapshotIndex;
import io.e3fx.snapshot.SnapshotIndex.Row;
import io.e3fx.snapshot.SnapshotInfo;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A watch on a snapshot file. It delivers the file's events in the watched ranges, followed by a progress notification.
 * It then stays idle until it is closed.
 */
final class SnapshotWatch implements V3Transport.Responses<WatchResponse> {
    private static final long PROGRESS_WATCH_ID = -1;

    private final SnapshotIndex index;
    private final SnapshotInfo info;
    private final boolean withPrevKv;
    private final long startRevision;
    private final Iterator<Row> rows;
    private final Semaphore progressRequests = new Semaphore(1);
    private int uncreated;
    private @Nullable Row pending;
    private volatile boolean isClosed;

    /**
     * Creates a watch. All {@code watchers} must have the same start revision and options, because these are read only
     * from the first one.
     */
    SnapshotWatch(SnapshotIndex index, List<WatchCreateRequest> watchers) {
        this.index = index;
        this.info = index.file().info();
        this.uncreated = watchers.size();
        this.withPrevKv = watchers.getFirst().getPrevKv();
        long start = watchers.getFirst().getStartRevision();
        this.startRevision = start > 0 ? start : info.revision() + 1;
        List<ByteRange> ranges = watchers.stream()
                .map(watcher -> ByteRange.of(watcher.getKey(), watcher.getRangeEnd()))
                .toList();
        this.rows = index.changesFrom(startRevision).stream()
                .filter(row -> ranges.stream().anyMatch(range -> range.contains(row.key())))
                .iterator();
        this.pending = rows.hasNext() ? rows.next() : null;
    }

    @Override
    public Optional<WatchResponse> next() throws IOException {
        if (uncreated > 0) {
            uncreated--;
            return Optional.of(response(info.revision()).setCreated(true).build());
        }
        if (startRevision < info.compactedRevision()) {
            return Optional.of(response(0)
                    .setCanceled(true)
                    .setCompactRevision(info.compactedRevision())
                    .build());
        }
        if (pending != null && !isClosed) {
            return Optional.of(events());
        }
        try {
            if (!isClosed) {
                progressRequests.acquire();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        return isClosed
                ? Optional.empty()
                : Optional.of(
                        response(info.revision()).setWatchId(PROGRESS_WATCH_ID).build());
    }

    /**
     * Returns the next batch of events. It contains all remaining events up to the revision in its header, unless it
     * ends in the middle of that revision. In that case it is marked as a fragment.
     */
    private WatchResponse events() throws IOException {
        WatchResponse.Builder response = WatchResponse.newBuilder();
        long revision = 0;
        for (long bytes = 0; pending != null && bytes < WatchFragments.FRAGMENT_BYTES; ) {
            Event event = event(pending);
            response.addEvents(event);
            bytes += event.getSerializedSize();
            revision = pending.modRevision();
            pending = rows.hasNext() ? rows.next() : null;
        }
        return response.setHeader(ResponseHeader.newBuilder().setRevision(pending == null ? info.revision() : revision))
                .setFragment(pending != null && pending.modRevision() == revision)
                .build();
    }

    private Event event(Row row) throws IOException {
        Event.Builder event = Event.newBuilder()
                .setType(row.isDeletion() ? Event.EventType.DELETE : Event.EventType.PUT)
                .setKv(index.read(row));
        Optional<Row> previous = row.previous().filter(before -> withPrevKv && !before.isDeletion());
        if (previous.isPresent()) {
            event.setPrevKv(index.read(previous.get()));
        }
        return event.build();
    }

    private static WatchResponse.Builder response(long revision) {
        return WatchResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(revision));
    }

    /** Treats the message as a progress request, since the client sends nothing else on an open watch. */
    @Override
    public void send(Message message) {
        progressRequests.release();
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        progressRequests.release();
    }
}
