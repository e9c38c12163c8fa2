package io.e3fx.app.session;

import io.e3fx.launcher.client.Attempt;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Lease;
import io.e3fx.launcher.client.LeaseAccess;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.launcher.client.UnexpectedReplyException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An in-memory {@link LeaseAccess} whose leases never expire automatically. Thread-safe. */
public final class FakeLeases implements LeaseAccess {

    private static final Endpoint ENDPOINT =
            Endpoint.parseList("http://127.0.0.1:1").getFirst();

    private final TreeMap<Long, Lease> leases = new TreeMap<>();
    private int lostAnswers;
    private boolean isOld;

    public ClusterLeases leases() {
        return new ClusterLeases(this, this, Scheduler.SYSTEM);
    }

    /** Adds a lease with the given expiration. */
    public synchronized void put(long id, Instant expiration, String... keys) {
        Duration granted = Duration.ofSeconds(60);
        leases.put(
                id,
                new Lease(
                        id,
                        granted,
                        expiration,
                        keys.length,
                        Stream.of(keys).map(Key::of).toList()));
    }

    public synchronized void remove(long id) {
        leases.remove(id);
    }

    /** Makes the next {@code count} requests fail without a response. */
    public synchronized void loseAnswers(int count) {
        lostAnswers = count;
    }

    /** Simulates a member older than etcd 3.3, which cannot list leases. */
    public synchronized void beOld() {
        isOld = true;
    }

    @Override
    public synchronized List<Long> ids() throws EtcdException {
        answer();
        if (isOld) {
            throw new UnexpectedReplyException(ENDPOINT, 501, "unknown method LeaseLeases");
        }
        return List.copyOf(leases.keySet());
    }

    @Override
    public synchronized Optional<Lease> read(long id) throws EtcdException {
        answer();
        return Optional.ofNullable(leases.get(id));
    }

    @Override
    public synchronized Optional<Lease> ofKey(Key key) throws EtcdException {
        answer();
        return leases.values().stream()
                .filter(lease -> lease.keys().contains(key))
                .findFirst();
    }

    @Override
    public synchronized long grant(Duration time) throws EtcdException {
        answer();
        long id = leases.isEmpty() ? 1 : leases.lastKey() + 1;
        put(id, Instant.EPOCH.plus(time));
        return id;
    }

    @Override
    public synchronized Duration renew(long id) throws EtcdException {
        answer();
        return Optional.ofNullable(leases.get(id)).map(Lease::granted).orElse(Duration.ZERO);
    }

    @Override
    public synchronized void revoke(long id) throws EtcdException {
        answer();
        leases.remove(id);
    }

    private void answer() throws UnavailableException {
        if (lostAnswers > 0) {
            lostAnswers--;
            IOException failure = new IOException("not answered");
            throw new UnavailableException(List.of(Attempt.of(ENDPOINT, failure)), failure);
        }
    }
}
