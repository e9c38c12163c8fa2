package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what clients find after a reset or a defragmentation has replaced the files of real members. */
@Tag("long")
@Timeout(300)
class MemberFilesIT {
    private static final String KEY = "\"key\":\"YQ==\"";
    private static final String SAVED = "c2F2ZWQ=";

    @TempDir
    private Path home;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private KnownCluster known;
    private LocalCluster cluster;

    @AfterEach
    void stop() {
        http.shutdownNow();
        cluster.close();
    }

    @Test
    void watchesGetAnErrorAfterEachResetButNotInANewCluster() throws Exception {
        create("demo", 3, ClusterSpec.ANY);
        put("b2xk");
        long savedRevision = put(SAVED);
        setV2("saved");
        ClusterSpec saved = ClusterSpec.ANY.withSnapshot(new SavedCluster(home.resolve("saved")));
        new RunningCluster(known).save(home.resolve("saved"));
        long revision = put("bGF0ZXI=");
        long index = setV2("later");

        for (String member : List.of("etcd1", "etcd2", "etcd3")) {
            execute(new ClusterCommand.Kill(member));
        }
        cluster.close();
        start(FreshStart.check(known, saved).open(LocalCluster.Tenure.LASTING, NodeRuntime.find(), _ -> {}));
        assertWatchesFail(revision, index);
        assertThat(post("kv/range", KEY)).contains(SAVED);
        assertThat(send(request("/v2/keys/a"))).contains("saved");

        revision = put("bGF0ZXI=");
        index = setV2("later");
        assertThat(watch(revision)).contains("bGF0ZXI=");
        assertThat(watchV2(index)).contains("later");
        cluster.close();
        new StoppedCluster(known).wipe(StoppedCluster.Extent.DATA);
        start(LocalCluster.open(known.folder(), NodeRuntime.find(), _ -> {}));
        assertWatchesFail(revision, index);
        assertThat(post("kv/range", KEY)).doesNotContain("kvs");

        cluster.close();
        create("copy", 1, saved);
        assertThat(number("revision", post("kv/range", KEY))).isEqualTo(savedRevision);
        assertThat(watch(savedRevision - 1)).contains("b2xk");
    }

    @Test
    void killDuringADefragmentationLosesNothing() throws Exception {
        create("demo", 1, ClusterSpec.ANY);
        Path data = cluster.layout().members().getFirst().dataDirectory();
        for (int round = 0; round < 4; round++) {
            long revision = 0;
            String value = "";
            for (int i = 0; i < 40; i++) {
                value = "%02d%02d".formatted(round, i).repeat(100_000);
                revision = put(value);
            }
            assertThat(post("kv/compaction", "\"revision\":" + revision)).contains("header");
            long maxBytes = Folders.sizeBytes(data) - round * 3_000_000L;

            CompletableFuture<?> defragmented =
                    http.sendAsync(json("maintenance/defragment", "").build(), HttpResponse.BodyHandlers.discarding());
            // The first kill races with the snapshot, and the others with the deletions.
            while (Folders.sizeBytes(data) > maxBytes && !defragmented.isDone()) {
                Thread.onSpinWait();
            }
            execute(new ClusterCommand.Kill("etcd1"));
            execute(new ClusterCommand.Start(List.of("etcd1")));

            String found = post("kv/range", KEY);
            assertThat(number("mod_revision", found)).isEqualTo(revision);
            assertThat(found.contains(value)).as("has the last value").isTrue();
        }
        assertThat(post("maintenance/defragment", "")).doesNotContain("error");
        assertThat(Folders.sizeBytes(data)).isLessThan(2_000_000);
    }

    /** Resumes both watches after their last events. */
    private void assertWatchesFail(long revision, long index) throws Exception {
        assertThat(number("revision", post("kv/range", KEY))).isGreaterThan(revision);
        assertThat(watch(revision + 1)).contains("compact_revision");
        assertThat(watchV2(index + 1)).contains("\"errorCode\":401");
    }

    private void create(String name, int members, ClusterSpec spec) throws Exception {
        known = new KnownCluster(ClusterFixture.prepare(home.resolve(name), members));
        start(LocalCluster.open(known.folder(), spec, NodeRuntime.find(), _ -> {}));
    }

    private void start(LocalCluster opened) throws Exception {
        cluster = opened;
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    private void execute(ClusterCommand command) throws Exception {
        var _ = cluster.commandReceiver().executeCommand(command);
    }

    private long put(String base64) throws Exception {
        return number("revision", post("kv/put", KEY + ",\"value\":\"" + base64 + "\""));
    }

    private long setV2(String value) throws Exception {
        return number(
                "modifiedIndex", send(request("/v2/keys/a?value=" + value).PUT(HttpRequest.BodyPublishers.noBody())));
    }

    /** Returns the first response after the one that confirms the watch. */
    private String watch(long startRevision) throws Exception {
        HttpRequest create = json("watch", "\"create_request\":{" + KEY + ",\"start_revision\":" + startRevision + "}")
                .build();
        try (Stream<String> lines =
                http.send(create, HttpResponse.BodyHandlers.ofLines()).body()) {
            return lines.skip(1).findFirst().orElseThrow();
        }
    }

    private String watchV2(long waitIndex) throws Exception {
        return send(request("/v2/keys/a?wait=true&waitIndex=" + waitIndex));
    }

    private String post(String method, String fields) throws Exception {
        return send(json(method, fields));
    }

    private HttpRequest.Builder json(String method, String fields) {
        return request("/v3/" + method).POST(HttpRequest.BodyPublishers.ofString("{" + fields + "}"));
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(cluster.endpoints().getFirst() + target));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private static long number(String field, String json) {
        Matcher found = Pattern.compile("\"" + field + "\":\"?(\\d+)").matcher(json);
        assertThat(found.find()).as("%s in %.200s", field, json).isTrue();
        return Long.parseLong(found.group(1));
    }
}
