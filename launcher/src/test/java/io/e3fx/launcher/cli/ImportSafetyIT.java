package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import into real etcd leaves leases alone and stays within the quota. */
@Timeout(300)
@Needs(ETCD)
@Tag("extended")
class ImportSafetyIT {
    private static final int QUOTA_BYTES = 8 << 20;

    @TempDir
    private Path folder;

    @AutoClose
    private RealEtcdCluster etcd;

    @BeforeEach
    void start() throws Exception {
        etcd = RealEtcdCluster.start(
                folder.resolve("etcd"), 1, "--quota-backend-bytes=" + QUOTA_BYTES, "--backend-batch-limit=1");
    }

    @Test
    void keysKeepTheirLeasesUntilTtlsAreSetDeliberately() throws IOException {
        String lease = succeed("etcdctl", "lease", "grant", "600").split(" ")[1];
        succeed("etcdctl", "put", "/app/leader", "pg1", "--lease=" + lease);
        for (String format : List.of("nested-json", "flat-json", "etcdctl", "yaml", "env", "properties", "csv")) {
            String file = folder.resolve("keys." + (format.matches(".*json|etcdctl") ? "json" : format))
                    .toString();
            succeed("export", file, "--prefix=/app", "--format=" + format, "--include-leased", "--yes");
            assertThat(succeed("import", file, "--prefix=/app")).as(format).contains("no changes; 1 unchanged");
        }

        CommandRun empty = run("export", "-", "--prefix=/app");
        empty.assertStatus(1);
        assertThat(empty.err()).contains("1 key with a lease", "nothing was exported", "--include-leased");

        succeed("import", file("edited.env", "leader=pg2"), "--prefix=/app", "--yes");
        assertThat(succeed("etcdctl", "lease", "timetolive", lease, "--keys")).contains("/app/leader");

        String ttl = file("ttl.csv", "key,value,ttl\nleader,pg2,30");
        assertThat(succeed("import", ttl, "--prefix=/app")).contains("no changes", "--set-ttls");
        assertThat(succeed("import", ttl, "--prefix=/app", "--set-ttls", "--yes"))
                .contains("Updated 1 key", "detached");
        assertThat(succeed("etcdctl", "lease", "timetolive", lease, "--keys")).doesNotContain("/app/leader");
    }

    @Test
    void dumpWithoutValuesCreatesKeysButNeverBlanksOne() throws IOException {
        succeed("etcdctl", "put", "/app/a", "kept");
        String dump = file("dump.json", succeed("etcdctl", "get", "/app/a", "--keys-only", "-w", "json"));
        assertThat(run("import", dump, "--yes").err()).contains("nothing was imported", "would empty", "/app/a");
        assertThat(succeed("etcdctl", "get", "/app/a")).contains("kept");
        assertThat(succeed("import", dump, "--prefix=/new", "--nest")).contains("Created 1 key", "--keys-only");
        assertThat(succeed("import", dump, "--prefix=/new", "--nest")).contains("1 unchanged");
    }

    @Test
    void etcdctlJsonWithNamesOutsideThePrefixNeedsAnOption() throws IOException {
        succeed("etcdctl", "put", "/staging/db/host", "db-2");
        String dump = file("dump.json", run("export", "-", "--prefix=/staging").out());

        assertThat(fail("import", dump, "--prefix=/production", "--yes"))
                .contains("nothing was imported", "/staging/db/host", "--prefix", "--strip-prefix", "--nest");
        assertThat(fail("import", dump, "--prefix=/production", "--strip-prefix=/stag"))
                .contains("/staging/db/host is outside --strip-prefix");
        assertThat(fail("import", dump, "--strip-prefix=/staging")).contains("need --prefix");
        assertThat(fail("import", dump, "--prefix=/a", "--strip-prefix=/staging", "--nest"))
                .contains("excludes");
        assertThat(keyNames()).containsExactly("/staging/db/host");

        assertThat(succeed("import", dump, "--prefix=/staging")).contains("1 unchanged");
        succeed("import", dump, "--prefix=/production", "--strip-prefix=/staging");
        succeed("import", dump, "--prefix=/", "--strip-prefix=/staging/");
        succeed("import", dump, "--prefix=/old", "--nest");
        succeed("import", file("other.json", "[{\"key\": \"a/b\", \"value\": \"1\"}]"), "--prefix=/list");
        assertThat(keyNames())
                .containsExactly(
                        "/db/host", "/list/a/b", "/old/staging/db/host", "/production/db/host", "/staging/db/host");
    }

    @Test
    void namesThatAllStartWithThePrefixNeedAnOption() throws IOException {
        String full = file("app.yaml", "/app: {a: 1, list: [x]}");

        assertThat(fail("import", full, "--prefix=/app", "--yes"))
                .contains("nothing was imported", "/app/app/a", "--prefix", "--strip-prefix", "--nest");
        assertThat(fail("import", file("b.yaml", "{/app: {a: 1}, b: []}"), "--prefix=/c", "--strip-prefix=/app"))
                .contains("b is outside");
        assertThat(keyNames()).isEmpty();

        succeed("import", full, "--prefix=/app", "--strip-prefix=/app");
        assertThat(succeed("import", full, "--prefix=/")).contains("2 unchanged");
        assertThat(succeed("import", full, "--prefix=/app", "--nest")).doesNotContain("warning");
        succeed("import", file("some.env", "/b/a=1\nc=2"), "--prefix=/b");
        assertThat(keyNames())
                .containsExactly("/app/a", "/app/app/a", "/app/app/list/0", "/app/list/0", "/b/b/a", "/b/c");
    }

    @Test
    void emptyListSaysThatReplacingItDeletesKeys() throws IOException {
        succeed("import", file("a.yaml", "nodes: [a, b]"));

        assertThat(succeed("import", file("a.yaml", "nodes: []"), "--replace-lists", "--yes"))
                .contains("1 list is empty, so --replace-lists deletes its keys: nodes", "Deleted 2 keys")
                .doesNotContain("no items to import");
    }

    @Test
    void defragSaysIfItHasFreedNothing() throws IOException {
        succeed("import", file("large.env", keys(10, 100_000)));
        succeed("etcdctl", "del", "--prefix", "k");
        succeed("etcdctl", "compaction", "--physical", revision());

        assertThat(succeed("etcdctl", "defrag", "--command-timeout=60s")).doesNotContain("freed no");
        assertThat(succeed("etcdctl", "defrag", "--command-timeout=60s")).contains("Finished", "freed no disk space");
    }

    private String revision() {
        return succeed("etcdctl", "get", "k", "-w", "json").replaceAll("(?s).*\"revision\":(\\d+).*", "$1");
    }

    private List<String> keyNames() {
        return succeed("etcdctl", "get", "", "--prefix", "--keys-only")
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private String fail(String... arguments) {
        CommandRun run = run(arguments);
        assertThat(run.status()).as(run.out()).isNotZero();
        return run.err();
    }

    /** Values of just over half a page waste the most space. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {100, 2_100, 100_000})
    void importsAreRejectedBeforeOneRaisesNospace(int valueBytes) throws IOException {
        String part = file("part.env", keys(QUOTA_BYTES / 8 / (valueBytes + 64), valueBytes));
        int imported = 0;
        CommandRun last;
        do {
            last = run("import", part, "--prefix=/" + imported++);
        } while (last.status() == 0);

        assertThat(last.err()).contains("nothing was imported", "quota is 8.0 MiB", "--ignore-quota");
        assertThat(imported).as("imports that were tried").isGreaterThan(3);
        succeed("etcdctl", "put", "/other", "1");
        assertThat(succeed("etcdctl", "alarm", "list")).isBlank();
    }

    @Test
    void listThatLosesKeysIsWrittenOnlyWithTheOption() throws IOException {
        assertThat(succeed("import", file("a.yaml", "{m: [a, b], n: [{x: 1, y: 1}, {x: 2}], o: [1]}")))
                .doesNotContain("warning");
        String edited = file("a.yaml", "{m: [a], n: [{x: 2}, {x: 3}], o: [1], p: 1}");

        CommandRun rejected = run("import", edited, "--yes");
        rejected.assertStatus(1);
        assertThat(rejected.err()).contains("nothing was imported", "m/1, n/0/y", "--replace-lists");
        assertThat(succeed("import", edited, "--replace-lists", "--dry-run"))
                .contains("delete m/1", "delete n/0/y", "create 1 key, update 2 keys, delete 2 keys; 2 unchanged");
        assertThat(run("import", edited, "--replace-lists").err()).contains("4 keys", "--yes");
        assertThat(succeed("import", edited, "--replace-lists", "--yes")).contains("deleted 2 keys");
        assertThat(succeed("import", edited)).contains("no changes; 5 unchanged");
    }

    @Test
    void planWarnsOfOversizedKeys() throws IOException {
        assertThat(succeed("import", file("large.env", keys(1, 1_600_000)), "--dry-run"))
                .contains("1 key is larger than 1.5 MiB");
    }

    @Test
    void lineBreakInNameCannotForgeALine() throws IOException {
        assertThat(run("import", file("a.yaml", "{\"a\\nb\": null, c: 1}"), "--dry-run")
                        .err())
                .contains("a\\nb");
        assertThat(run("import", file("a.yaml", "\"a\\nb\": 1\n---\n\"a\\nb\": 2"))
                        .err())
                .contains("a\\nb");
    }

    @Test
    void estimateAllowsForSmallValuesBetweenLargeOnes() throws IOException {
        String services = IntStream.range(0, 1_000)
                .mapToObj(i -> "s%1$d/host=h\ns%1$d/port=80\ns%1$d/spec=%2$s".formatted(i, "x".repeat(4_000)))
                .collect(Collectors.joining("\n"));

        assertThat(run("import", file("mixed.properties", services)).err())
                .contains("nothing was imported", "quota is 8.0 MiB");
    }

    @Test
    void quotaCanBeIgnored() throws IOException {
        String file = file("large.env", keys(200, 100_000));
        assertThat(run("import", file, "--dry-run").status()).isEqualTo(1);

        assertThat(run("import", file, "--ignore-quota").out()).contains("Size: 19 MiB", "Created");
        assertThat(succeed("etcdctl", "alarm", "list")).contains("NOSPACE");
    }

    private static String keys(int count, int valueBytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> "k" + i + "=" + "x".repeat(valueBytes))
                .collect(Collectors.joining("\n"));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String succeed(String... arguments) {
        CommandRun run = run(arguments);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out() + run.err();
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(
                folder,
                Stream.concat(
                                Stream.of(arguments),
                                Stream.of("--endpoints=" + etcd.endpoints().getFirst()))
                        .toArray(String[]::new));
    }
}
