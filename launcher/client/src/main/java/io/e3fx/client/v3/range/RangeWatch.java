package io.e3fx.client.v3.range;

import io.e3fx.client.Attempt;
import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdDefect;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.GrpcException;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchCreateRequest.FilterType;
import io.e3fx.messages.WatchProgressRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** An open watch of ranges. One thread reads it, and any thread may close it. */
public final class RangeWatch implements AutoCloseable {
    /**
     * The maximum number of revisions in one watch response (etcd's {@code watchBatchMaxRevs}). A response with fewer
     * has all events up to the revision in its header.
     */
    private static final int BATCH_REVISIONS = 1000;

    static final long PROGRESS_WATCH_ID = -1;

    /**
     * A range, and the first revision to watch it from.
     *
     * @param isMuted whether the member omits all events, so that only progress and failures are reported
     */
    public record Part(ByteRange range, long since, boolean isMuted) {
        public Part(ByteRange range, long since) {
            this(range, since, false);
        }
    }

    private final V3Calls.Opened<WatchResponse> opened;
    private final Reply<String> start;

    private RangeWatch(V3Calls.Opened<WatchResponse> opened, Reply<String> start) {
        this.opened = opened;
        this.start = start;
    }

    /**
     * Opens a watch on the ranges. The caller must close it.
     *
     * @param subject describes the watched keys in error messages
     * @param since the first revision to watch
     */
    public static RangeWatch open(
            V3Calls calls, List<ByteRange> ranges, String subject, long since, boolean wantsPrevious)
            throws EtcdException, InterruptedException {
        return openParts(
                calls, ranges.stream().map(range -> new Part(range, since)).toList(), subject, since, wantsPrevious);
    }

    /** Like {@link #open}, but a range may start later than the revision {@code since}. */
    public static RangeWatch openParts(
            V3Calls calls, List<Part> ranges, String subject, long since, boolean wantsPrevious)
            throws EtcdException, InterruptedException {
        if (ranges.isEmpty()) {
            // Callers omit the ranges that the user may not read, so an empty list means that permission is denied.
            throw GrpcErrors.rejected(
                    Reason.PERMISSION_DENIED,
                    "permission denied",
                    subject,
                    since - 1,
                    calls.rotation().endpoints().getFirst());
        }
        List<WatchRequest> requests = ranges.stream()
                .map(part -> WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(part.range().key())
                                .setRangeEnd(part.range().rangeEnd())
                                .setStartRevision(part.since())
                                .addAllFilters(
                                        part.isMuted() ? List.of(FilterType.NOPUT, FilterType.NODELETE) : List.of())
                                .setPrevKv(wantsPrevious))
                        .build())
                .toList();
        RangeWatch stream = create(calls, requests, subject, since);
        stream.check(stream.first());
        return stream;
    }

    /** Sends the create requests. The {@link #first} response may cancel the watch. */
    static RangeWatch create(V3Calls calls, List<WatchRequest> requests, String subject, long since)
            throws EtcdException, InterruptedException {
        V3Calls.Opened<WatchResponse> opened = calls.open(V3Method.WATCH, requests);
        Reply<WatchResponse> first = opened.first();
        Reply<String> start = new Reply<>(
                subject,
                OptionalLong.of(since - 1),
                first.raftIndex(),
                first.raftTerm(),
                first.clusterId(),
                first.endpoint());
        return new RangeWatch(opened, start);
    }

    WatchResponse first() {
        return opened.first().value();
    }

    /** Returns the reply that opened the watch. The watch delivers the events after its {@code etcdIndex}. */
    public Reply<String> start() {
        return start;
    }

    /** Asks for a progress notification, from any thread. */
    public void requestProgress() {
        opened.response()
                .send(WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                        .build());
    }

    /**
     * Waits for the member's next response, which may be one that cancels the watch. Returns empty if the stream was
     * closed or has ended.
     */
    public Optional<WatchResponse> response() throws EtcdException, InterruptedException {
        Endpoint endpoint = start.endpoint();
        if (opened.response().isClosed()) {
            return Optional.empty();
        }
        try {
            return opened.response().next();
        } catch (GrpcException rejection) {
            close();
            if (rejection.status() == GrpcException.RESOURCE_EXHAUSTED) {
                // The events exceed gRPC's 2 GiB limit, and a resumed watch would fail in the same way. Report
                // COMPACTED, so that the caller reloads instead.
                throw GrpcErrors.rejected(Reason.COMPACTED, rejection.text(), start.value(), 0, endpoint);
            }
            throw new UnavailableException(
                    List.of(Attempt.of(endpoint, new IOException(rejection.text(), rejection))), rejection);
        } catch (IOException e) {
            boolean isClosedLocally = opened.response().isClosed();
            close();
            if (e instanceof InterruptedIOException || Thread.currentThread().isInterrupted()) {
                throw EndpointRotation.interruption(e);
            }
            if (isClosedLocally) {
                return Optional.empty();
            }
            throw new UnavailableException(endpoint, e);
        }
    }

    /**
     * Closes the stream and fails if the member has cancelled the watch.
     *
     * @throws io.e3fx.client.RejectedException with the member's reason
     */
    public void check(WatchResponse response) throws EtcdException {
        if (response.getCanceled()) {
            close();
            throw GrpcErrors.cancelled(response, start.value(), start.endpoint());
        }
    }

    /**
     * Whether the watch has caught up with the revision in the response's header.
     *
     * @param revisions the number of distinct revisions among the response's events
     */
    public static boolean isSynced(WatchResponse response, int revisions) {
        return revisions == 0 ? response.getWatchId() == PROGRESS_WATCH_ID : revisions < BATCH_REVISIONS;
    }

    /** Whether a progress notification of this member means that all earlier events were sent. */
    public static boolean hasOrderedProgress(V3Calls calls) throws EtcdException, InterruptedException {
        return calls.isFixed(EtcdDefect.UNORDERED_PROGRESS);
    }

    @Override
    public void close() {
        opened.response().close();
    }
}
