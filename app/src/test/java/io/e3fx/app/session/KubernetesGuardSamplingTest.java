package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdError;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.keyspace.tree.guard.KubernetesGuard.State;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the guard without a watch, so that it can detect Kubernetes values only by sampling. */
class KubernetesGuardSamplingTest {

    private static final Bytes OBJECT = Bytes.of("k8s\0\n\f\n\2v1\22\6Secret");
    private static final Write PUT = Write.put(Key.of("/x"), Bytes.of("1"), Ttl.NONE);

    private final AtomicInteger requestCount = new AtomicInteger();

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @AutoClose
    private Session session;

    private KubernetesGuard guard;
    private KeyAccess keys;

    @BeforeEach
    void connect() {
        session = new Session(
                ConnectionSettings.of(cluster.endpoints())
                        .withEnvironment(kit.environment())
                        .with(ApiVersion.V3),
                _ -> {},
                _ -> {},
                _ -> requestCount.incrementAndGet(),
                _ -> {},
                new PasswordGuard.Sightings());
        guard = new KubernetesGuard(session.sampler(), () -> {});
        keys = guard.guard(session.keys());
    }

    @Test
    void firstWriteDetectsKubernetesObjectsDespiteLargeDirectories() {
        put(IntStream.range(0, 1000).mapToObj(i -> "/a/" + i % 25 + "/" + i), Bytes.of("plain"));
        put(Stream.of("/tenant/secrets/s"), OBJECT);

        assertThat(keys.write(PUT)).isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(guard.state()).isEqualTo(State.GUARDING);
    }

    @Test
    void limitsSampleSizeAndChecksSiblingsOnWrite() throws Exception {
        put(IntStream.range(0, 2000).mapToObj(i -> "/d" + i % 50 + "/" + i), Bytes.of("plain"));
        put(Stream.of("/z/secrets/s"), OBJECT);
        requestCount.set(0);

        guard.check(List.of(), List.of());
        assertThat(requestCount).hasValueLessThanOrEqualTo(26);

        assertThat(keys.write(Write.delete(Key.of("/z/secrets/s")))).isInstanceOf(WriteOutcome.Rejected.class);
    }

    @ParameterizedTest
    @CsvSource({"/z/own/s, true", "/z/own/s, false", "/z/a, true"})
    void rejectsDeleteIfKubernetesObjectIsChildOrSiblingOfKey(String object, boolean isListed) throws Exception {
        put(IntStream.range(0, 2000).mapToObj(i -> "/d" + i % 50 + "/" + i), Bytes.of("plain"));
        put(IntStream.range(0, 10).mapToObj(i -> "/z/b" + i), Bytes.of("plain"));
        put(Stream.of("/z/own", "/z/own/plain"), Bytes.of("plain"));
        guard.check(List.of(), List.of());
        if (isListed) {
            assertThat(keys.findInTree(TreePath.of("/z"))).isPresent();
        }
        put(Stream.of(object), OBJECT);

        assertThat(keys.write(Write.delete(Key.of("/z/own")))).isInstanceOf(WriteOutcome.Rejected.class);
    }

    @Test
    void deletingUnopenedDirectoryDetectsNewKubernetesObjects() throws Exception {
        assertThat(keys.write(PUT)).isInstanceOf(WriteOutcome.Applied.class);
        put(IntStream.range(0, 600).mapToObj(i -> "/d/" + i), Bytes.of("plain"));
        put(Stream.of("/d/z/secrets/s"), OBJECT);

        assertThat(apply(keys, Mutation.of(TreePath.of("/d").deleteAll())))
                .singleElement()
                .isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(keys.findInTree(TreePath.of("/d/0"))).isPresent();
    }

    @Test
    void rawRequestsAreBlockedOnlyIfTheyMayChangeKeys() throws Exception {
        put(Stream.of("/k/s"), OBJECT);
        Optional<String> body =
                Optional.of("{ \"k\\u0065y\": \"" + Bytes.of("/k/s").base64() + "\" }");

        for (String write : List.of("/v3/kv/deleterange", "/v3beta/kv/put", "/v3/kv/lease/revoke", "/v3/lock/unlock")) {
            assertThatThrownBy(() -> guard.check(ApiRequest.of(Request.parse("POST", write, body))))
                    .isEqualTo(new RejectedException(EtcdError.readOnly()));
        }
        for (String other : List.of("/v3/kv/range", "/v3/maintenance/defragment", "/v2/keys/k")) {
            guard.check(ApiRequest.of(Request.parse("POST", other, body)));
        }
    }

    @Test
    void importIsNotBlockedByKubernetesObjectsThatItWroteItself() throws Exception {
        KeyAccess task = keys.withRetries(() -> false);
        assertThat(task.create(Key.of("/k/a"), OBJECT, Ttl.NONE)).isInstanceOf(WriteOutcome.Applied.class);
        assertThat(keys.findInTree(TreePath.of("/k/a"))).isPresent();

        assertThat(task.create(Key.of("/k/b"), OBJECT, Ttl.NONE)).isInstanceOf(WriteOutcome.Applied.class);
        assertThat(keys.write(PUT)).isInstanceOf(WriteOutcome.Rejected.class);
    }

    /**
     * If {@code GuardedKeys} did not forward a method, the interface's default method would silently run instead of the
     * delegate's implementation.
     */
    @Test
    void guardedKeysOverridesEveryMethodThatItsDelegateImplements() {
        assertThat(Stream.of(keys.getClass().getMethods())
                        .filter(method -> !method.isDefault())
                        .map(Method::getName))
                .containsAll(Stream.of(session.keys().getClass().getMethods())
                        .filter(method -> !method.isDefault())
                        .filter(method -> Stream.of(KeyAccess.class.getMethods())
                                .map(Method::getName)
                                .anyMatch(method.getName()::equals))
                        .map(Method::getName)
                        .toList());
    }

    private void put(Stream<String> names, Bytes value) {
        Mutation puts = new Mutation(names.map(
                        name -> Mutation.Group.of(Write.create(TreePath.of(name).key(), value, Ttl.NONE)))
                .toList());
        assertThat(apply(session.keys(), puts)).hasOnlyElementsOfType(WriteOutcome.Applied.class);
    }

    private static List<WriteOutcome> apply(KeyAccess access, Mutation mutation) {
        List<WriteOutcome> results = new ArrayList<>();
        access.apply(mutation, 1, () -> false, writes -> writes.forEach(write -> results.add(write.outcome())));
        return results;
    }
}
