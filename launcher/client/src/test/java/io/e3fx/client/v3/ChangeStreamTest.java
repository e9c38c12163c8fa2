package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.testkit.Untimed;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests resumed watches against a fake member. Like etcd before 3.5.13, the member responds to a progress request
 * immediately, without waiting for the watch to catch up.
 */
@Timeout(60)
class ChangeStreamTest {

    private static final long REVISION = 5000;
    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setRevision(REVISION).build();

    private final List<String> delivered = new ArrayList<>();
    private volatile String version = "3.5.12";
    private volatile List<WatchResponse> script = List.of();

    private volatile boolean deniesStatus;
    private volatile boolean timersExpire;
    private FakeEtcd member;
    private V3Client client;

    @BeforeEach
    void start() throws IOException {
        member = new FakeEtcd(new Watches(), new Version());
        client = new V3Client(
                List.of(member.endpoint()),
                Untimed.options().withEnvironment(new Environment(new Timers(), Optional.empty())));
    }

    @AfterEach
    void close() {
        client.close();
        member.close();
    }

    @Test
    void continuesCatchingUpAfterFullBatch() throws Exception {
        WatchResponse.Builder full = batch();
        LongStream.range(10, 1010).forEach(revision -> full.addEvents(put("/k", revision)));
        script = List.of(full.build(), batch().addEvents(put("/last", 1010)).build());

        catchUp();

        assertThat(delivered).hasSize(1001).endsWith("SET /last");
    }

    @Test
    void catchUpWithoutEventsCompletesIfStatusIsDenied() throws Exception {
        deniesStatus = true;
        catchUp();
        assertThat(delivered).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.31", "3.5.13"})
    void catchUpWithoutEventsCompletesOnProgressNotification(String release) throws Exception {
        version = release;
        catchUp();
        assertThat(delivered).isEmpty();
    }

    @Test
    void catchUpOnOlderEtcdFailsAsCompactedIfNoEventsArrive() {
        timersExpire = true;
        assertThatThrownBy(this::catchUp)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.is(Reason.COMPACTED)).isTrue());
    }

    private void catchUp() throws Exception {
        try (WatchStream watch = client.keys().follow(TreePath.ROOT, 10)) {
            assertThat(watch.catchUp(
                            REVISION,
                            event -> delivered.add(event.label().toUpperCase(Locale.ROOT) + " "
                                    + event.node().path())))
                    .isTrue();
        }
    }

    private static WatchResponse.Builder batch() {
        return WatchResponse.newBuilder().setHeader(HEADER);
    }

    private static Event put(String key, long revision) {
        return Event.newBuilder()
                .setKv(KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setModRevision(revision))
                .build();
    }

    /** Keeps a slow response from counting as silence, except where a test waits for a timer. */
    private final class Timers implements Scheduler {
        @Override
        public Instant instant() {
            return SYSTEM.instant();
        }

        @Override
        public long nanoTime() {
            return SYSTEM.nanoTime();
        }

        @Override
        public ThreadFactory threads(String name) {
            return SYSTEM.threads(name);
        }

        @Override
        public <T> Optional<T> await(Duration timeout, TimedWait<T> wait) throws InterruptedException {
            return SYSTEM.await(timersExpire || !timeout.isPositive() ? timeout : Untimed.TIMEOUT, wait);
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            SYSTEM.sleep(duration);
        }
    }

    private final class Watches extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    if (request.hasCreateRequest()) {
                        responses.onNext(batch().setCreated(true).build());
                        script.forEach(responses::onNext);
                    } else {
                        responses.onNext(batch().setWatchId(-1).build());
                    }
                }

                @Override
                public void onError(Throwable closed) {
                    // The client has closed the watch, so there is nothing more to send.
                }

                @Override
                public void onCompleted() {
                    responses.onCompleted();
                }
            };
        }
    }

    private final class Version extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
            if (deniesStatus) {
                response.onError(Status.PERMISSION_DENIED
                        .withDescription("etcdserver: permission denied")
                        .asRuntimeException());
                return;
            }
            response.onNext(StatusResponse.newBuilder().setVersion(version).build());
            response.onCompleted();
        }
    }
}
