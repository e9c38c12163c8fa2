package io.e3fx.app.session;

import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.SubtreeListing;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.v3.V3Client;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import io.e3fx.testkit.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The app's {@link EtcdKeys} on a new one-member cluster of the test kit. {@link #put}, {@link #node} and the like use
 * another client, which is neither recorded nor subject to the faults of {@link #traffic}. Thread-safe, except for {@link #use}.
 */
public final class KitKeys extends RecordedKeys {

    private static final SubtreeReader.Bounds UNBOUNDED = new SubtreeReader.Bounds(Integer.MAX_VALUE, Long.MAX_VALUE);

    private final TestKit kit;
    private final TestCluster cluster;

    private ClusterAccess access;
    private ClusterClient client;
    private ClusterClient otherClient;
    private KeyAccess keys;
    private KeyAccess otherKeys;

    public KitKeys(TestKit kit, ApiVersion api) {
        this.kit = kit;
        cluster = kit.cluster();
        use(api);
    }

    /** Switches to the keyspace of this API. Call it first in a test. */
    public void use(ApiVersion api) {
        access = ClusterAccess.of(cluster.endpoints()).with(api).in(kit.environment());
        ClusterIdentity identity = access.newIdentity();
        client = Clients.open(access, access.options(identity));
        keys = new EtcdKeys(client, access, identity, () -> {});
        otherClient = cluster.otherClient(api);
        otherKeys = keysOf(otherClient);
    }

    private KeyAccess keysOf(ClusterClient any) {
        return new EtcdKeys(any, access, access.newIdentity(), () -> {});
    }

    public TestCluster cluster() {
        return cluster;
    }

    public TestMember member() {
        return cluster.members().getFirst();
    }

    public Traffic traffic() {
        return cluster.traffic();
    }

    public ClusterAccess access() {
        return access;
    }

    public KeyScan scan() {
        return new KeyScan(this, client instanceof SubtreeListing pages ? Optional.of(pages) : Optional.empty());
    }

    /** Only for v3. */
    public PastRevisions pastRevisions() {
        return new EtcdRevisions((V3Client) client, this::keysOf);
    }

    public Event put(String key, String value) {
        return put(key, Bytes.of(value));
    }

    public Event put(String key, Bytes value) {
        return writeAsOther(new Write.Set(Key.of(key), value, Ttl.NONE));
    }

    public Event put(String key, String value, Duration ttl) {
        return writeAsOther(new Write.Set(Key.of(key), Bytes.of(value), Ttl.of(ttl)));
    }

    /** Puts the keys numbered from 0. */
    public void putMany(int count, IntFunction<String> key, String value) {
        IntStream.range(0, count).mapToObj(key).forEach(name -> putAll(Map.of(name, value)));
    }

    /** In v3, writes all entries in one revision. */
    public void putAll(Map<String, String> entries) {
        if (access.api() == ApiVersion.V2) {
            entries.forEach(this::put);
            return;
        }
        List<V3Request.Op<?>> puts = new ArrayList<>();
        entries.forEach(
                (key, value) -> puts.add(new V3Request.Put(ByteString.of(key), ByteString.of(value), 0, Set.of())));
        cluster.commit(new V3Request.Txn(List.of(), puts, List.of()));
    }

    public Event mkdir(String key) {
        return writeAsOther(new Write.CreateDirectory(Key.of(key), Ttl.NONE));
    }

    public Event delete(String key) {
        return writeAsOther(new Write.Delete(Key.of(key)));
    }

    public Event deleteTree(String directory) {
        return writeAsOther(new Write.DeleteTree(Key.of(directory)));
    }

    /** Gives a key a short TTL, advances the clock past it, and returns the event that a watch reports. */
    public Event expire(String key) {
        Event refresh = writeAsOther(new Write.Refresh(Key.of(key), new Ttl.Seconds(2), Optional.empty()));
        kit.clock().advance(Duration.ofSeconds(3));
        return kit.clock()
                .call(() -> otherClient.changes(Key.of(key), refresh.node().modRevision() + 1))
                .getLast();
    }

    private Event writeAsOther(Write write) {
        return switch (otherKeys.write(write)) {
            case WriteResult.Done(Event event) -> event;
            case WriteResult failure -> throw new AssertionError(failure);
        };
    }

    public Optional<KeyNode> node(String key) {
        return switch (otherKeys.read(Key.of(key))) {
            case ReadResult.Found found -> Optional.of(found.node());
            case ReadResult.Missing _ -> Optional.empty();
            case ReadResult.Failed failure -> throw new AssertionError(failure);
        };
    }

    public Optional<String> value(String key) {
        return node(key).flatMap(KeyNode::value).map(Bytes::text);
    }

    /** All keys and directories, sorted, without v2's hidden keys. */
    public List<String> paths() {
        var all = (SubtreeReader.Result.Read)
                new SubtreeReader(otherKeys, UNBOUNDED).read(Key.ROOT, () -> false, _ -> {});
        return all.subtree().nodes().stream()
                .map(KeyNode::key)
                .filter(key -> !key.isRoot())
                .sorted()
                .map(Key::toString)
                .toList();
    }

    public long etcdIndex() {
        return kit.clock().call(() -> otherClient.newestIndex(Key.ROOT));
    }

    @Override
    KeyAccess delegate() {
        return keys;
    }
}
