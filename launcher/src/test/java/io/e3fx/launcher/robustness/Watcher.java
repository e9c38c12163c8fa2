package io.e3fx.launcher.robustness;

import io.e3fx.launcher.robustness.History.Cancelled;
import io.e3fx.launcher.robustness.History.Event;
import io.e3fx.launcher.robustness.History.Events;
import io.e3fx.launcher.robustness.History.Notification;
import io.e3fx.launcher.robustness.History.Progress;
import io.e3fx.launcher.robustness.History.Watch;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Watches a prefix from the first revision on, and records what each watch stream delivers. When a stream ends, the
 * next one resumes after the last revision received. If a compaction cancelled the stream, the next one starts at the
 * compact revision. Thread-safe.
 */
final class Watcher {
    private final Recorder recorder;
    private final String prefix;
    private final IntSupplier slots;
    private final List<Watch> watches = new ArrayList<>();
    private Optional<Stream> current = Optional.empty();
    private long next = Model.FIRST_REVISION;

    /** Creates a watcher without connecting. {@code slots} selects the member for each new stream. */
    Watcher(Recorder recorder, String prefix, IntSupplier slots) {
        this.recorder = recorder;
        this.prefix = prefix;
        this.slots = slots;
    }

    /** Requests a progress notification, or opens a stream if there is none. */
    synchronized void poll() {
        WatchRequest.Builder request = WatchRequest.newBuilder();
        if (current.isPresent()) {
            request.setProgressRequest(WatchProgressRequest.getDefaultInstance());
        } else {
            current = Optional.of(new Stream(slots.getAsInt()));
            request.setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(Wire.bytes(prefix))
                    .setRangeEnd(Wire.prefixEnd(prefix))
                    .setStartRevision(next));
        }
        current.orElseThrow().requests.onNext(request.build());
    }

    synchronized void disconnect() {
        current.ifPresent(stream -> stream.requests.onError(Status.CANCELLED.asException()));
        current = Optional.empty();
    }

    /**
     * Returns the revision up to which this watcher is caught up. It may have missed earlier events only through
     * compaction.
     */
    synchronized long revision() {
        return next - 1;
    }

    synchronized List<Watch> watches() {
        return watches.stream()
                .filter(watch -> !watch.notifications().isEmpty())
                .map(watch ->
                        new Watch(watch.member(), prefix, watch.startRevision(), List.copyOf(watch.notifications())))
                .toList();
    }

    List<Event> events() {
        return watches().stream()
                .flatMap(watch -> watch.notifications().stream())
                .flatMap(notification ->
                        (notification instanceof Events(var _, var events) ? events : List.<Event>of()).stream())
                .toList();
    }

    private synchronized void receive(Stream stream, WatchResponse response) {
        if (!current.equals(Optional.of(stream))) {
            return;
        }
        if (response.getEventsCount() > 0) {
            List<Event> events =
                    response.getEventsList().stream().map(Wire::event).toList();
            stream.notifications.add(new Events(recorder.nanos(), events));
            next = events.getLast().revision() + 1;
        } else if (response.getCanceled()) {
            stream.notifications.add(new Cancelled(response.getCompactRevision()));
            next = Math.max(next, response.getCompactRevision());
            disconnect();
        } else if (!response.getCreated()) {
            stream.notifications.add(new Progress(response.getHeader().getRevision()));
            next = Math.max(next, response.getHeader().getRevision() + 1);
        }
    }

    private synchronized void closed(Stream stream) {
        current = current.filter(open -> !open.equals(stream));
    }

    private final class Stream implements StreamObserver<WatchResponse> {
        private final List<Notification> notifications = new ArrayList<>();
        private final StreamObserver<WatchRequest> requests;

        Stream(int slot) {
            watches.add(new Watch(recorder.member(slot), prefix, next, notifications));
            requests = WatchGrpc.newStub(recorder.channel(slot)).watch(this);
        }

        @Override
        public void onNext(WatchResponse response) {
            receive(this, response);
        }

        @Override
        public void onError(Throwable error) {
            closed(this);
        }

        @Override
        public void onCompleted() {
            closed(this);
        }
    }
}
