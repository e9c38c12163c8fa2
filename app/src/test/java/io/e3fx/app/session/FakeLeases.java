package io.e3fx.app.session;

import io.e3fx.client.Attempt;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.lease.LeaseAccess;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.transport.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An in-memory {@link LeaseAccess} whose leases never expire automatically. Thread-safe. */
public final class FakeLeases implements LeaseAccess {

    private static final Endpoint ENDPOINT =
            Endpoint.parseList("http://127.0.0.1:1").getFirst();

    private final TreeMap<Long, Lease> leases = new TreeMap<>();
    private int lostResponses;
    private boolean isOld;
    private volatile Scheduler clock = Scheduler.SYSTEM;

    public ClusterLeases leases(Scheduler clock) {
        this.clock = clock;
        return new ClusterLeases(this, this, clock);
    }

    /** Adds a lease. */
    public synchronized void put(long id, String... keys) {
        Duration granted = Duration.ofSeconds(60);
        leases.put(
                id,
                new Lease(id, granted, keys.length, Stream.of(keys).map(Key::of).toList()));
    }

    public synchronized void remove(long id) {
        leases.remove(id);
    }

    /** Makes the next {@code count} requests fail without a response. */
    public synchronized void loseResponses(int count) {
        lostResponses = count;
    }

    /** Simulates a member older than etcd 3.3, which cannot list leases. */
    public synchronized void simulateOldVersion() {
        isOld = true;
    }

    @Override
    public synchronized List<Long> ids() throws EtcdException {
        respond();
        if (isOld) {
            throw UnexpectedReplyException.unimplemented(ENDPOINT, "unknown method LeaseLeases");
        }
        return List.copyOf(leases.keySet());
    }

    @Override
    public synchronized Optional<Lease> read(long id) throws EtcdException {
        respond();
        return Optional.ofNullable(leases.get(id));
    }

    @Override
    public LeaseAccess withPriority(Priority priority) {
        return this;
    }

    @Override
    public Map<Long, LeaseTime> times(List<Long> ids) {
        return Map.of();
    }

    @Override
    public void scanKeys(Bytes prefix, Scan.Sink<KeyEntry> sink) {
        throw new UnsupportedOperationException("use the test kit");
    }

    @Override
    public synchronized long grant(Duration time) throws EtcdException {
        respond();
        long id = leases.isEmpty() ? 1 : leases.lastKey() + 1;
        put(id);
        return id;
    }

    @Override
    public synchronized Duration renew(long id) throws EtcdException {
        respond();
        return Optional.ofNullable(leases.get(id)).map(Lease::grantedTtl).orElse(Duration.ZERO);
    }

    @Override
    public void keepAlive(long id) throws InterruptedException {
        while (exists(id)) {
            clock.sleep(Duration.ofSeconds(20));
        }
    }

    private synchronized boolean exists(long id) {
        return leases.containsKey(id);
    }

    @Override
    public synchronized long revoke(long id) throws EtcdException {
        respond();
        return leases.remove(id) == null ? 0 : 1;
    }

    private void respond() throws UnavailableException {
        if (lostResponses > 0) {
            lostResponses--;
            IOException failure = new IOException("not answered");
            throw new UnavailableException(List.of(Attempt.of(ENDPOINT, failure)), failure);
        }
    }
}
