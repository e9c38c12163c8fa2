package io.e3fx.launcher.client.v3;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Attempt;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EndpointRotation;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.launcher.client.Watch;
import io.e3fx.launcher.client.WatchStream;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.WatchResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A watch that reports directories, too, although the API has none: a directory exists from its first key to its last. It
 * reports only directories that a caller has seen.
 */
final class ChangeStream implements WatchStream {

    private final V3Calls calls;
    private final Set<String> directories;
    private final V3Calls.Opened<WatchResponse> opened;
    private final Reply<Watch> start;
    private final Deque<Event> ready = new ArrayDeque<>();
    private boolean isPart;

    /**
     * Creates it for an open call.
     *
     * @param calls to the member that is watched
     * @param directories that are shown somewhere; those that come and go are noted
     */
    ChangeStream(V3Calls calls, Set<String> directories, V3Calls.Opened<WatchResponse> opened, Reply<Watch> start) {
        this.calls = calls;
        this.directories = directories;
        this.opened = opened;
        this.start = start;
    }

    @Override
    public Reply<Watch> start() {
        return start;
    }

    @Override
    public Optional<Event> next() throws EtcdException, InterruptedException {
        // A caller that goes on behind half a revision would miss the rest of it.
        while (ready.isEmpty() || isPart) {
            Optional<WatchResponse> response = response();
            if (response.isEmpty()) {
                return Optional.empty();
            }
            take(response.get());
            isPart = response.get().getFragment();
        }
        return Optional.of(ready.remove());
    }

    /** The next message of the member, unchanged; absent when the stream was closed or has ended. */
    Optional<WatchResponse> response() throws EtcdException, InterruptedException {
        Endpoint endpoint = start.endpoint();
        if (opened.answer().isClosed()) {
            return Optional.empty();
        }
        try {
            return opened.answer().next();
        } catch (GrpcException refusal) {
            close();
            if (refusal.status() == GrpcException.RESOURCE_EXHAUSTED) {
                // The events exceed gRPC's 2 GiB. Resuming would make the member build the same
                // response again.
                throw GrpcErrors.refused(
                        ErrorCode.EVENT_INDEX_CLEARED,
                        refusal.text(),
                        start.value().key(),
                        0,
                        endpoint);
            }
            throw new UnavailableException(List.of(Attempt.of(endpoint, new IOException(refusal.text()))), refusal);
        } catch (IOException e) {
            boolean isClosedHere = opened.answer().isClosed();
            close();
            if (e instanceof InterruptedIOException || Thread.currentThread().isInterrupted()) {
                throw EndpointRotation.interruption(e);
            }
            if (isClosedHere) {
                return Optional.empty();
            }
            throw new UnavailableException(List.of(Attempt.of(endpoint, e)), e);
        }
    }

    /**
     * Ends with the stream that the member has ended.
     *
     * @throws io.e3fx.launcher.client.RefusedException with its reason
     */
    void check(WatchResponse response) throws EtcdException {
        if (response.getCanceled()) {
            close();
            boolean isCompacted = response.getCompactRevision() > 0;
            throw GrpcErrors.refused(
                    isCompacted ? ErrorCode.EVENT_INDEX_CLEARED : ErrorCode.UNAUTHORIZED,
                    isCompacted ? "The history was compacted" : response.getCancelReason(),
                    start.value().key(),
                    response.getHeader().getRevision(),
                    start.endpoint());
        }
    }

    private void take(WatchResponse response) throws EtcdException, InterruptedException {
        check(response);
        KeyExpirations leases = new KeyExpirations(calls);
        Set<String> smaller = new LinkedHashSet<>();
        long revision = 0;
        for (io.e3fx.messages.Event event : response.getEventsList()) {
            revision = event.getKv().getModRevision();
            String path = calls.path(event.getKv().getKey());
            if (event.getType() == io.e3fx.messages.Event.EventType.DELETE) {
                smaller.add(KeyNames.directory(path));
            } else {
                noteDirectories(path, revision);
            }
            boolean isShownAsDirectory = directories.contains(path);
            if (isShownAsDirectory && Pairs.isDirectory(event.getKv())) {
                continue;
            }
            ready.add(Pairs.event(
                    isShownAsDirectory ? KeyNames.own(path) : path,
                    event,
                    leases.left(event.getKv().getLease())));
        }
        for (String directory : smaller) {
            dropEmpty(directory, revision);
        }
    }

    private void noteDirectories(String path, long revision) {
        String directory = KeyNames.directory(path);
        if (!directory.equals(KeyNames.ROOT) && !directories.contains(directory)) {
            noteDirectories(directory, revision);
            directories.add(directory);
            ready.add(new Event(Action.CREATE, Pairs.directory(directory, revision), Optional.empty()));
        }
    }

    private void dropEmpty(String smaller, long revision) throws EtcdException, InterruptedException {
        for (String directory = smaller;
                directories.contains(directory) && isEmpty(directory);
                directory = KeyNames.directory(directory)) {
            directories.remove(directory);
            ready.add(new Event(Action.DELETE, Pairs.directory(directory, revision), Optional.empty()));
            Optional<KeyValue> own = own(directory);
            if (own.isPresent()) {
                KeyValue now = own.get().toBuilder().setModRevision(revision).build();
                Optional<Duration> left = new KeyExpirations(calls).left(now.getLease());
                ready.add(new Event(Action.SET, Pairs.key(directory, now, left), Optional.empty()));
                return;
            }
        }
    }

    private boolean isEmpty(String directory) throws EtcdException, InterruptedException {
        for (ByteRange range : calls.readableOf(ByteRange.below(KeyNames.prefix(directory)))) {
            if (!calls.ask(V3Method.RANGE, first(range)).value().getKvsList().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private static RangeRequest first(ByteRange range) {
        return RangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.rangeEnd())
                .setLimit(1)
                .setKeysOnly(true)
                .build();
    }

    private Optional<KeyValue> own(String directory) throws EtcdException, InterruptedException {
        List<ByteRange> own = calls.readableOf(ByteRange.only(KeyNames.key(directory)));
        return own.isEmpty()
                ? Optional.empty()
                : calls
                        .ask(
                                V3Method.RANGE,
                                RangeRequest.newBuilder()
                                        .setKey(KeyNames.key(directory))
                                        .build())
                        .value()
                        .getKvsList()
                        .stream()
                        .findFirst();
    }

    @Override
    public void close() {
        opened.answer().close();
    }
}
