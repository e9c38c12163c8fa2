package io.e3fx.app.format.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.format.ByteKind;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotIndex;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Tests the decoding of a snapshot of a real Kubernetes cluster's etcd. The expected files are the responses of that
 * cluster's API server.
 */
class KubernetesSnapshotTest {

    private static final Disclosure ALL = new Disclosure(true, true);
    private static final Map<String, Stored> STORED = new TreeMap<>();

    private record Stored(Bytes value, long modRevision) {
        String yaml() {
            return KubernetesObject.of(value)
                    .orElseThrow()
                    .yaml(modRevision, ALL)
                    .orElseThrow();
        }
    }

    @BeforeAll
    static void readSnapshot(@TempDir Path directory) throws Exception {
        Path path = directory.resolve("kubernetes.db.gz");
        try (InputStream in = KubernetesSnapshotTest.class.getResourceAsStream("kubernetes.db.gz")) {
            Files.copy(in, path);
        }
        try (SnapshotFile file = SnapshotFile.open(path, _ -> {})) {
            SnapshotIndex index = SnapshotIndex.of(file, Long.MAX_VALUE, _ -> {});
            for (SnapshotIndex.Row row : index.range(
                            ByteString.copyFromUtf8("/registry/"),
                            ByteString.copyFromUtf8("/registry0"),
                            file.info().revision())
                    .toList()) {
                STORED.put(
                        row.key().toStringUtf8(),
                        new Stored(Bytes.of(index.read(row).getValue().toByteArray()), row.modRevision()));
            }
        }
    }

    private static Map<?, ?> expected(String name) throws IOException {
        try (InputStream in = KubernetesSnapshotTest.class.getResourceAsStream("expected/" + name + ".json")) {
            return (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromInputStream(in);
        }
    }

    private static Object load(String yaml) {
        return new Load(LoadSettings.builder().build()).loadFromString(yaml);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"namespace", "pod", "deployment", "secret", "configmap", "service", "role", "lease", "widget"})
    void decodedObjectMatchesApiServerResponse(String name) throws IOException {
        Object key = ((Map<?, ?>) expected("index").get("keys")).get(name + ".json");

        Map<Object, Object> object =
                new HashMap<>((Map<?, ?>) load(STORED.get((String) key).yaml()));
        // Merge a Secret's stringData into its data, because the API server's response has only data.
        if (object.remove("stringData") instanceof Map<?, ?> texts) {
            Map<Object, Object> data = new HashMap<>((Map<?, ?>) object.getOrDefault("data", Map.of()));
            texts.forEach((field, text) -> data.put(
                    field,
                    Base64.getEncoder().encodeToString(Bytes.of((String) text).toArray())));
            object.put("data", data);
        }
        assertThat(withoutNulls(object)).isEqualTo(withoutNulls(expected(name)));
    }

    private static Object withoutNulls(Object node) {
        if (node instanceof Map<?, ?> map) {
            Map<Object, Object> kept = new HashMap<>();
            map.entrySet().stream()
                    .filter(entry -> entry.getValue() != null)
                    .forEach(entry -> kept.put(entry.getKey(), withoutNulls(entry.getValue())));
            return kept;
        }
        return node instanceof List<?> list
                ? list.stream().map(KubernetesSnapshotTest::withoutNulls).toList()
                : node;
    }

    @Test
    void decodedObjectsShowFieldNamesInsteadOfNumbers() {
        assertThat(STORED).hasSizeGreaterThan(200).allSatisfy((key, stored) -> {
            assertThat(load(stored.yaml())).as(key).isInstanceOf(Map.class);
            assertThat(stored.yaml()).as(key).doesNotContainPattern("(?m)^[ -]*\\d+:( |$)");
        });
    }

    @Test
    void defaultViewMatchesKubectl() {
        Stored stored = STORED.get("/registry/configmaps/shop/settings");

        assertThat(ByteKind.readable(stored.value(), stored.modRevision())).isEqualTo("""
                apiVersion: v1
                binaryData:
                  logo: iVBORw0KGgo=
                data:
                  app.properties: |
                    colour=blue
                    size=3
                  empty: ""
                  enabled: "true"
                  greeting: \u4f60\u597d
                  port: "8080"
                kind: ConfigMap
                metadata:
                  creationTimestamp: "2026-12-25T03:54:58Z"
                  name: settings
                  namespace: shop
                  resourceVersion: "210"
                  uid: 010c2d74-ac79-4135-9396-77ebf353c9ca
                """);
        assertThat(ByteKind.readable(
                        STORED.get("/registry/example.com/widgets/shop/first").value(), 237))
                .contains("  resourceVersion: \"237\"\n")
                .doesNotContain("managedFields");
    }

    @Test
    void mutatedAndTruncatedObjectsAreStillReadable() {
        long seed = 33;
        Random random = new Random(seed);
        List<Stored> all = List.copyOf(STORED.values());
        for (int i = 0; i < 1_500; i++) {
            byte[] bytes = all.get(random.nextInt(all.size())).value().toArray();
            for (int flips = 0; flips < 3; flips++) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            Bytes value = Bytes.of(bytes).slice(0, i % 4 == 0 ? 1 + random.nextInt(bytes.length) : bytes.length);

            assertThat(ByteKind.readable(value)).as("seed %d, case %d", seed, i).isNotEmpty();
        }
    }
}
