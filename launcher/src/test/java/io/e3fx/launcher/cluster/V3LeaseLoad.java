package io.e3fx.launcher.cluster;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Clients that renew leases through one member after the other, and then leave or revoke them; notes those that end too early. */
final class V3LeaseLoad implements AutoCloseable {
    private static final String KEYS = "lease/";
    private static final long TTL_SECONDS = 2;
    private static final long NO_LEASE = -1;
    private static final Duration BETWEEN_RENEWALS = Duration.ofMillis(300);
    private static final int RENEWALS = 10;
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final List<ManagedChannel> members;
    private final AtomicBoolean enough = new AtomicBoolean();
    private final AtomicInteger turn = new AtomicInteger();
    private final List<Thread> clients;

    /** When a lease may end at the earliest, by its key. */
    private final Map<String, Long> safeUntilNanos = new ConcurrentHashMap<>();

    private final Queue<Long> granted = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> endedAtNanos = new ConcurrentHashMap<>();
    private final AtomicInteger kept = new AtomicInteger();

    V3LeaseLoad(List<ManagedChannel> members, int clients) {
        this.members = List.copyOf(members);
        this.clients = IntStream.range(0, clients)
                .mapToObj(_ -> Thread.startVirtualThread(this::hold))
                .toList();
    }

    /** Somebody saw that this key is gone. */
    void ended(String key) {
        endedAtNanos.merge(key, System.nanoTime(), Math::min);
    }

    /** Keys of leases that ended before their time. */
    List<String> endedTooEarly() {
        return safeUntilNanos.entrySet().stream()
                .filter(lease -> endedAtNanos.containsKey(lease.getKey()))
                .filter(lease -> endedAtNanos.get(lease.getKey()) - lease.getValue() < 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** How many were renewed as often as they were to be. */
    int kept() {
        return kept.get();
    }

    /** Whether no member knows any of them. */
    boolean areGone() {
        granted.removeIf(lease -> {
            LeaseTimeToLiveRequest question =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
            return members.stream()
                    .allMatch(member -> LeaseGrpc.newBlockingStub(member)
                                    .leaseTimeToLive(question)
                                    .getTTL()
                            == NO_LEASE);
        });
        return granted.isEmpty();
    }

    private void hold() {
        while (!enough.get()) {
            try {
                holdOne();
            } catch (StatusRuntimeException | CompletionException e) {
                // A member that was asked has ended; the lease is left alone.
                LockSupport.parkNanos(BETWEEN_RENEWALS.toNanos());
            }
        }
    }

    private void holdOne() {
        long start = System.nanoTime();
        long lease = leases().leaseGrant(
                        LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                .getID();
        granted.add(lease);
        String key = KEYS + Long.toHexString(lease);
        safeUntilNanos.put(key, start + TimeUnit.SECONDS.toNanos(TTL_SECONDS));
        try {
            var _ = KVGrpc.newBlockingStub(member())
                    .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                    .put(V3Load.put(key, key).toBuilder().setLease(lease).build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                ended(key);
            }
            throw e;
        }
        for (int i = 0; i < RENEWALS; i++) {
            LockSupport.parkNanos(BETWEEN_RENEWALS.toNanos());
            long asked = System.nanoTime();
            long ttlSeconds = renew(lease);
            if (ttlSeconds == 0) {
                ended(key);
                return;
            }
            safeUntilNanos.put(key, asked + TimeUnit.SECONDS.toNanos(ttlSeconds));
        }
        kept.incrementAndGet();
        if (lease % 2 == 0) {
            safeUntilNanos.remove(key);
            var _ = leases().leaseRevoke(
                            LeaseRevokeRequest.newBuilder().setID(lease).build());
        }
    }

    private long renew(long lease) {
        CompletableFuture<Long> ttlSeconds = new CompletableFuture<>();
        StreamObserver<LeaseKeepAliveRequest> requests = LeaseGrpc.newStub(member())
                .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                .leaseKeepAlive(new StreamObserver<>() {
                    @Override
                    public void onNext(LeaseKeepAliveResponse answer) {
                        ttlSeconds.complete(answer.getTTL());
                    }

                    @Override
                    public void onError(Throwable failure) {
                        ttlSeconds.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        ttlSeconds.completeExceptionally(new IllegalStateException("no answer"));
                    }
                });
        requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        requests.onCompleted();
        return ttlSeconds.join();
    }

    private LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(member()).withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    private ManagedChannel member() {
        return members.get(turn.getAndIncrement() % members.size());
    }

    /** No new leases. */
    void enough() throws InterruptedException {
        enough.set(true);
        for (Thread client : clients) {
            client.join();
        }
    }

    @Override
    public void close() {
        enough.set(true);
    }
}
