package io.e3fx.app.shell.workspace;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Credentials;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Request;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A cluster of the test kit, behind a link with a round trip of 100 ms. */
final class KitKeysSubject implements KeysSubject {
    private final TestKit kit = new TestKit();
    private final TestCluster cluster;
    private final ConnectionSettings access;
    private final Background background;
    private final List<Runnable> holds = new ArrayList<>();
    private volatile boolean readsLag;
    private long lease;

    KitKeysSubject(KeysSetup setup) {
        cluster = kit.cluster(setup.members());
        Optional<Credentials> user = Optional.empty();
        if (!setup.readablePrefixes().isEmpty()) {
            user = Optional.of(
                    cluster.addUser("reader", setup.readablePrefixes().toArray(String[]::new)));
            cluster.enableAuth();
        }
        access = setup.access(cluster.endpoints(), user).withEnvironment(kit.environment());
        cluster.traffic().setRoundTrip(Duration.ofMillis(100));
        Queue<Runnable> loop = new ConcurrentLinkedQueue<>();
        Executor pulses = kit.clock().track(loop::add, () -> {
            for (Runnable pulse = loop.poll(); pulse != null; pulse = loop.poll()) {
                pulse.run();
            }
        });
        background = new Background(kit.clock().executor("tab"), new FxMailbox(kit.clock(), pulses::execute));
    }

    @Override
    public ConnectionSettings access() {
        return access;
    }

    @Override
    public Background background() {
        return background;
    }

    @Override
    public void pass(Duration time) {
        kit.clock().advance(time);
    }

    @Override
    public void commit(Map<String, String> puts, boolean isLeased, List<String> deletes) {
        if (isLeased && lease == 0) {
            lease = cluster.grantLease(Duration.ofHours(1));
        }
        List<V3Request.Op<?>> ops = new ArrayList<>();
        puts.forEach((key, value) ->
                ops.add(new V3Request.Put(ByteString.of(key), ByteString.of(value), isLeased ? lease : 0, Set.of())));
        deletes.forEach(key -> ops.add(new V3Request.DeleteRange(KeyRange.of(ByteString.of(key)), Set.of())));
        cluster.commit(new V3Request.Txn(List.of(), ops, List.of()));
    }

    @Override
    public void deleteRange(String first, String end) {
        cluster.commit(new V3Request.DeleteRange(new KeyRange(ByteString.of(first), ByteString.of(end)), Set.of()));
    }

    @Override
    public void expireLease() {
        if (lease != 0) {
            cluster.expireLease(lease);
            lease = 0;
        }
    }

    @Override
    public SortedMap<String, StoredKeys.Version> keys() {
        SortedMap<String, StoredKeys.Version> keys = new TreeMap<>();
        cluster.entries()
                .forEach(entry -> keys.put(
                        text(entry.key()),
                        new StoredKeys.Version(text(entry.value()), entry.modRevision(), entry.lease() != 0)));
        return keys;
    }

    private static String text(ByteString bytes) {
        return new String(bytes.unsafeArray(), StandardCharsets.UTF_8);
    }

    @Override
    public long revision() {
        return cluster.revision();
    }

    @Override
    public void compact() {
        cluster.compact(revision());
    }

    @Override
    public String http(String method, String target, String form) {
        return kit.clock().call(() -> cluster.http(method, target, form));
    }

    @Override
    public void putHiddenV2Key() {
        cluster.putV2("/_padding", "");
    }

    @Override
    public void holdResponse(int number) {
        AtomicInteger before = new AtomicInteger(number % 4);
        hold(request -> request.isRead() && before.getAndDecrement() <= 0);
    }

    @Override
    public void holdReads() {
        // More than a step causes.
        for (int i = 0; i < 12; i++) {
            hold(SentRequest::isRead);
        }
    }

    @Override
    public void holdWrite() {
        hold(SentRequest::isWrite);
    }

    @Override
    public void loseWrite(boolean isApplied) {
        if (isApplied) {
            cluster.traffic().dropNextResponse(SentRequest::isWrite);
        } else {
            cluster.traffic().dropNextRequest(SentRequest::isWrite);
        }
    }

    private void hold(Predicate<SentRequest> filter) {
        // A hold that was released unused must not take a response from a later one.
        AtomicBoolean isArmed = new AtomicBoolean(true);
        Hold hold = cluster.traffic().holdNextResponse(request -> isArmed.get() && filter.test(request));
        Runnable release = () -> {
            isArmed.set(false);
            hold.release();
        };
        holds.add(release);
        // The response is late, not lost. A listing that times out shows its error until the user retries.
        kit.clock().schedule(Duration.ofSeconds(5), release);
    }

    @Override
    public void release() {
        holds.forEach(Runnable::run);
        holds.clear();
    }

    @Override
    public void dropConnections() {
        cluster.members().forEach(TestMember::disconnectClients);
    }

    @Override
    public void disturbMember(int number) {
        if (cluster.members().size() == 1) {
            return;
        }
        heal();
        TestMember member = cluster.members().get(number % 3);
        // Other clients use the first member, so that one must not lag.
        if (number % 3 == 0 || number % 2 == 0) {
            member.kill();
        } else if (!cluster.leader().equals(Optional.of(member))) {
            member.lag();
        }
    }

    @Override
    public void readFromLaggingMember() {
        if (cluster.members().size() == 1) {
            return;
        }
        heal();
        TestMember first = cluster.members().getFirst();
        cluster.changeLeader(first);
        cluster.members().stream().skip(1).forEach(TestMember::lag);
        readsLag = true;
        for (int i = 0; i < 40; i++) {
            cluster.traffic()
                    .refuseNext(request -> readsLag
                            && request.isRead()
                            && request.member().equals(first)
                            && !request.target().contains("quorum"));
        }
    }

    @Override
    public void heal() {
        readsLag = false;
        cluster.members().forEach(TestMember::start);
        cluster.members().forEach(TestMember::heal);
    }

    @Override
    public void close() {
        kit.close();
    }
}
