package io.e3fx.testkit;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EtcdException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.Retries;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Gives a test access to the keys of a new one-member test kit cluster. Helper methods such as {@link #put} and
 * {@link #node} use a second client, so their calls are not recorded and the faults of {@link #traffic} do not affect
 * them. Thread-safe, except for {@link #use}.
 */
public final class KitKeys extends RecordedKeys {

    private static final ReadBounds UNBOUNDED = new ReadBounds(Integer.MAX_VALUE, Long.MAX_VALUE);

    private final TestKit kit;
    private final TestCluster cluster;

    private ApiVersion api;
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
        this.api = api;
        client = ClusterClients.open(
                api,
                cluster.endpoints(),
                kit.options()
                        .withCluster(new ClusterIdentity(
                                "/", kit.clock(), Optional.empty(), new PasswordGuard.Sightings())));
        keys = client.keys();
        otherClient = cluster.otherClient(api);
        otherKeys = otherClient.keys();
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

    public ApiVersion api() {
        return api;
    }

    /** The client behind these keys. Its calls are not recorded. */
    public ClusterClient client() {
        return client;
    }

    public Event put(String key, String value) {
        return put(key, Bytes.of(value));
    }

    public Event put(String key, Bytes value) {
        return writeAsOther(Write.put(TreePath.of(key).key(), value, Ttl.NONE));
    }

    public Event put(String key, String value, Duration ttl) {
        return writeAsOther(Write.put(TreePath.of(key).key(), Bytes.of(value), Ttl.of(ttl)));
    }

    /** Writes {@code count} keys, numbered from 0. */
    public void putMany(int count, IntFunction<String> key, String value) {
        IntStream.range(0, count).mapToObj(key).forEach(name -> putAll(Map.of(name, value)));
    }

    /** Writes the entries: in one revision in v3, and one by one in v2. */
    public void putAll(Map<String, String> entries) {
        if (api == ApiVersion.V2) {
            entries.forEach(this::put);
            return;
        }
        List<V3Request.Op<?>> puts = new ArrayList<>();
        entries.forEach(
                (key, value) -> puts.add(new V3Request.Put(ByteString.of(key), ByteString.of(value), 0, Set.of())));
        cluster.commit(new V3Request.Txn(List.of(), puts, List.of()));
    }

    /** Creates a directory. Requires the v2 API. */
    public Event mkdir(String key) {
        return writeAsOther(new DirectoryWrite.Create(TreePath.of(key).key(), Ttl.NONE));
    }

    public Event delete(String key) {
        return writeAsOther(Write.delete(TreePath.of(key).key()));
    }

    public Event deleteTree(String directory) {
        return writeAsOther(TreePath.of(directory).deleteAll());
    }

    /** Gives a key a short TTL, advances the clock past it, and returns the event that a watch reports. */
    public Event expire(String key) {
        Event refresh = writeAsOther(new Write.SetTtl(TreePath.of(key).key(), new Ttl.Seconds(2), Guard.PRESENT));
        kit.clock().advance(Duration.ofSeconds(3));
        return kit.clock().call(() -> {
            List<Event> events = new ArrayList<>();
            try (WatchStream watch =
                    otherClient.keys().follow(TreePath.ROOT, refresh.node().modRevision() + 1)) {
                var _ = watch.catchUp(otherClient.newestIndex(KeyRange.ALL), events::add);
            }
            return events.stream()
                    .filter(event -> event.node().path().equals(TreePath.of(key)))
                    .toList()
                    .getLast();
        });
    }

    private Event writeAsOther(Write write) {
        return switch (otherKeys.write(write)) {
            case WriteOutcome.Applied(WriteEvent event) ->
                Event.of(otherKeys.locate(event.node().key()).asPlainPath(), event);
            case WriteOutcome failure -> throw new AssertionError(failure);
        };
    }

    public Optional<KeyNode> node(String key) {
        return unchecked(() -> otherKeys.findInTree(TreePath.of(key)));
    }

    public Optional<String> value(String key) {
        return node(key).flatMap(KeyNode::value).map(Bytes::text);
    }

    /** All keys and directories, sorted, without v2's hidden keys. */
    public List<String> paths() {
        return DirectoryTree.of(unchecked(() -> otherKeys.subtree(TreePath.ROOT, UNBOUNDED, _ -> {})), TreePath.ROOT)
                .stream()
                .map(KeyNode::path)
                .filter(key -> !key.isRoot())
                .sorted()
                .map(TreePath::toString)
                .toList();
    }

    private static <T> T unchecked(Retries.Call<T> read) {
        try {
            return read.call();
        } catch (EtcdException | InterruptedException failure) {
            throw new AssertionError(failure);
        }
    }

    public long etcdIndex() {
        return kit.clock().call(() -> otherClient.newestIndex(KeyRange.ALL));
    }

    @Override
    protected KeyAccess delegate() {
        return keys;
    }
}
