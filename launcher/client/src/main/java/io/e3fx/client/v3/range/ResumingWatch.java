package io.e3fx.client.v3.range;

import io.e3fx.client.ClientException;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Reconnector;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.RolledBackException;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A watch of one range that continues on any member with a quorum, after the last event that it has returned. One
 * thread reads and closes it, and is cancelled by interruption.
 */
public final class ResumingWatch implements AutoCloseable {
    /** A hung or partitioned member sends nothing, so a watch that is silent for this time checks its member. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);

    private final V3Calls calls;
    private final Reconnector reconnector;
    private final RangeRequest probe;
    private final Thread supervisor;

    /** Its start revision advances with the responses, so sending it again resumes the watch. */
    private final WatchCreateRequest.Builder request;

    private volatile RangeWatch stream;
    private volatile boolean isSilent = true;
    private boolean isFirstUnread = true;
    private boolean isLost;
    private long newestRevision;

    /** Opens the watch. This first attempt is not repeated, so that a wrong address is reported. */
    public ResumingWatch(V3Calls calls, WatchCreateRequest create) throws EtcdException, InterruptedException {
        this.calls = calls;
        this.request = create.toBuilder();
        this.reconnector = Reconnector.unlimited(calls.scheduler());
        this.probe = RangeRequest.newBuilder()
                .setKey(create.getKey().isEmpty() ? ByteRange.ALL.key() : create.getKey())
                .setCountOnly(true)
                .build();
        this.stream = open(calls, create);
        this.supervisor = calls.scheduler().start("watch-check", this::supervise);
    }

    private static RangeWatch open(V3Calls member, WatchCreateRequest create)
            throws EtcdException, InterruptedException {
        WatchRequest request =
                WatchRequest.newBuilder().setCreateRequest(create).build();
        return RangeWatch.create(member, List.of(request), create.getKey().toStringUtf8(), create.getStartRevision());
    }

    /**
     * Waits for events of whole revisions, a progress notification, or the response that cancels the watch.
     *
     * @throws ClientException if the cluster was restored or replaced, so that resuming would skip events
     */
    public WatchResponse next() throws EtcdException, InterruptedException {
        while (true) {
            WatchResponse response = reconnector.run(this::receive);
            advance(response);
            if (response.getCanceled() || !response.getCreated()) {
                return response;
            }
        }
    }

    private void advance(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        newestRevision = Math.max(newestRevision, revision);
        if (response.getEventsCount() > 0) {
            // A watch that is catching up has not reached the header's revision yet.
            request.setStartRevision(response.getEventsList().getLast().getKv().getModRevision() + 1);
            return;
        }
        // Only a periodic progress notification counts: before etcd 3.5.13, a requested one can overtake events.
        boolean isCurrent = response.getCreated()
                ? request.getStartRevision() == 0
                : response.getWatchId() != RangeWatch.PROGRESS_WATCH_ID;
        if (isCurrent && revision > 0) {
            request.setStartRevision(Math.max(request.getStartRevision(), revision + 1));
        }
    }

    private WatchResponse receive() throws EtcdException, InterruptedException {
        if (isLost) {
            stream = open(confirmedMember(), request.build());
            isLost = false;
            isFirstUnread = true;
            reconnector.connected();
        }
        if (isFirstUnread) {
            isFirstUnread = false;
            return stream.first();
        }
        try {
            return joinFragments();
        } catch (EtcdException failure) {
            isLost = true;
            stream.close();
            calls.rotation().avoid(stream.start().endpoint());
            throw failure;
        }
    }

    private WatchResponse joinFragments() throws EtcdException, InterruptedException {
        WatchResponse.Builder whole = WatchResponse.newBuilder();
        for (var part = stream.response(); part.isPresent(); part = stream.response()) {
            isSilent = false;
            whole.mergeFrom(part.get());
            if (!part.get().getFragment()) {
                return whole.clearFragment().build();
            }
        }
        throw new ClientException(Reason.UNREACHABLE, stream.start().endpoint() + ": the watch was closed");
    }

    /** Finds a member with a quorum, and checks that it continues the watched history. */
    private V3Calls confirmedMember() throws EtcdException, InterruptedException {
        Reply<?> now;
        try {
            now = calls.call(V3Method.RANGE, probe);
        } catch (RejectedException _) {
            // If the rejection also applies to watches, the member cancels the watch with its reason.
            return calls;
        }
        Optional<String> watched = stream.start().clusterId();
        if (watched.isPresent() && !watched.equals(now.clusterId())) {
            throw new ClientException(Reason.OTHER_CLUSTER, now.endpoint() + " belongs to another cluster");
        }
        long revision = now.etcdIndex().orElse(newestRevision);
        if (revision < newestRevision) {
            throw new RolledBackException(new ClusterIdentity.Rollback(newestRevision, revision));
        }
        return calls.via(now.endpoint());
    }

    private void supervise() {
        try {
            while (true) {
                calls.scheduler().sleep(MAX_SILENCE);
                if (isSilent) {
                    closeIfUnavailable(stream);
                }
                isSilent = true;
            }
        } catch (InterruptedException _) {
            // The watch was closed.
        }
    }

    private void closeIfUnavailable(RangeWatch silent) throws InterruptedException {
        try {
            var _ = calls.via(silent.start().endpoint()).call(V3Method.RANGE, probe);
        } catch (EtcdException failure) {
            if (failure.isTransient()) {
                silent.close();
            }
        }
    }

    /** Asks for a progress notification, from any thread. The request is lost during an outage. */
    public void requestProgress() {
        stream.requestProgress();
    }

    @Override
    public void close() {
        supervisor.interrupt();
        stream.close();
    }
}
