package io.e3fx.app.copyas;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.e3fx.app.SharedMembers;
import io.e3fx.app.SharedMembers.Kind;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cli.eject.Quoting;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.Needs;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.Writes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the generated v3 commands in a shell, against our members and real etcd. */
@Tag("long")
@Needs({CURL, ETCDCTL})
class V3LinesIT {

    private static final ApiRequests V3 = new ApiRequests(ApiVersion.V3);
    private static final String PASSWORD = "it's \"a\\b\" & c/d";

    private static SharedMembers members;

    private boolean hasAuth;
    private V3Client client;
    private RequestText text;

    @BeforeAll
    static void prepareMembers(@TempDir Path folder) {
        members = new SharedMembers(folder);
    }

    @AfterAll
    static void stopMembers() {
        members.close();
    }

    @AfterEach
    void reset() throws Exception {
        if (client == null) {
            return;
        }
        client.close();
        if (hasAuth) {
            try (V3Client root = new V3Client(
                    client.endpoints(), ClientOptions.defaults().withCredentials(new Credentials("root", PASSWORD)))) {
                root.accounts().apply(new AccountChange.Disable());
            }
            call("auth/user/delete", "{\"name\":\"root\"}");
            call("auth/role/delete", "{\"role\":\"root\"}");
        }
        call("kv/deleterange", "{\"key\":\"AA==\",\"range_end\":\"AA==\"}");
    }

    private void start(Kind kind) throws Exception {
        List<Endpoint> endpoints = members.endpoints(kind);
        client = new V3Client(endpoints, ClientOptions.defaults());
        text = new RequestText(endpoints.getFirst());
    }

    @ParameterizedTest
    @CsvSource({"OURS,CURL", "OURS,ETCDCTL", "ETCD,CURL", "ETCD,ETCDCTL"})
    void commandsApplyEachKindOfWrite(Kind kind, Program program) throws Exception {
        start(kind);
        for (Bytes value : List.of(
                Bytes.of("1"),
                Bytes.of("-x 'y' \"z\" $HOME\n\\"),
                Bytes.EMPTY,
                Bytes.parse("\"\\x00\\xff\\x80\u00fc\ud83d\ude00\""))) {
            run(program, Write.put(Key.of("/a/b"), value, Ttl.NONE));
            assertThat(node("/a/b").flatMap(KeyNode::value)).contains(value);
        }
        run(program, Write.put(Key.of("no slash"), Bytes.of("1"), Ttl.NONE));
        assertThat(value("no slash")).contains("1");

        run(program, Write.create(Key.of("/a/b"), Bytes.of("not new"), Ttl.NONE));
        run(program, new Write.Put(Key.of("/a/none"), Bytes.of("not there"), Ttl.NONE, Guard.PRESENT));
        assertThat(value("/a/none")).isEmpty();
        run(program, Write.create(Key.of("/a/-c"), Bytes.of("new"), Ttl.NONE));
        assertThat(value("/a/-c")).contains("new");

        KeyNode before = node("/a/-c").orElseThrow();
        run(program, Write.put(Key.of("/a/-c"), Bytes.of("theirs"), new Ttl.Seconds(100)));
        assertThat(node("/a/-c").flatMap(KeyNode::ttl)).isPresent();
        run(program, V3.save(before, Bytes.of("mine")).orElseThrow());
        assertThat(value("/a/-c")).contains("theirs");
        KeyNode now = node("/a/-c").orElseThrow();
        run(program, V3.save(now, Bytes.of("mine")).orElseThrow());
        assertThat(value("/a/-c")).contains("mine");
        assertThat(node("/a/-c").flatMap(KeyNode::ttl)).isPresent();
        run(program, new Write.SetTtl(Key.of("/a/-c"), new Ttl.Seconds(5000), Guard.PRESENT));
        assertThat(node("/a/-c").flatMap(KeyNode::ttl).orElseThrow().toSeconds())
                .isGreaterThan(4000);

        run(program, new Write.Delete(Key.of("/a/-c"), Guard.modRevision(1)));
        assertThat(value("/a/-c")).contains("mine");
        run(program, Write.delete(Key.of("/a/-c")));
        assertThat(value("/a/-c")).isEmpty();
        run(program, TreePath.of("/a").deleteAll());
        assertThat(value("/a/b")).isEmpty();
        assertThat(value("no slash")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void readCommandsReturnAllMatchingKeys(Kind kind) throws Exception {
        start(kind);
        Writes.applied(client, Write.put(Key.of("/a/b"), Bytes.of("one"), Ttl.NONE));
        Writes.applied(client, Write.put(Key.of("/ab"), Bytes.of("two"), Ttl.NONE));
        Writes.applied(client, Write.put(Key.of("c"), Bytes.of("three"), Ttl.NONE));
        assertThat(run(Program.ETCDCTL, V3.read(TreePath.of("/ab")))).isEqualTo("/ab\ntwo\n");
        assertThat(run(Program.ETCDCTL, V3.readBelow(TreePath.of("/a")))).isEqualTo("/a/b\none\n");
        assertThat(run(Program.ETCDCTL, V3.readBelow(TreePath.ROOT))).isEqualTo("/a/b\none\n/ab\ntwo\nc\nthree\n");
        assertThat(run(Program.CURL, V3.readBelow(TreePath.ROOT))).contains("\"count\":\"3\"");
    }

    /** The test supplies the password on standard input, as a user at a terminal would. */
    @ParameterizedTest
    @CsvSource({"OURS,CURL", "OURS,ETCDCTL", "ETCD,CURL", "ETCD,ETCDCTL"})
    void commandsPromptForThePassword(Kind kind, Program program) throws Exception {
        start(kind);
        String root = "{\"name\":\"root\",\"password\":\"it's \\\"a\\\\b\\\" & c/d\"}";
        call("auth/user/add", root);
        call("auth/role/add", "{\"name\":\"root\"}");
        call("auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        call("auth/enable", "{}");
        hasAuth = true;
        text = new RequestText(text.endpoint(), Optional.of("root"), Optional.empty());
        run(program, Write.create(Key.of("/a"), Bytes.of("1"), new Ttl.Seconds(100)));
        text = new RequestText(text.endpoint());
        assertThat(run(Program.ETCDCTL, V3.read(TreePath.of("/a")))).isEmpty();
        client.close();
        client = new V3Client(
                List.of(text.endpoint()), ClientOptions.defaults().withCredentials(new Credentials("root", PASSWORD)));
        assertThat(value("/a")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void loggedRequestsCanBeResentOrRunAsShellCommands(Kind kind) throws Exception {
        start(kind);
        List<LoggedRequest> sent = new CopyOnWriteArrayList<>();
        ConnectionSettings access =
                ConnectionSettings.of(List.of(text.endpoint())).with(ApiVersion.V3);
        try (Session session =
                new Session(access, _ -> {}, _ -> {}, sent::add, _ -> {}, new PasswordGuard.Sightings())) {
            assertThat(session.keys().write(Write.put(Key.of("/a"), Bytes.of("1"), Ttl.NONE)))
                    .isInstanceOf(WriteOutcome.Applied.class);
            Writes.applied(client, Write.put(Key.of("/a"), Bytes.of("2"), Ttl.NONE));
            Request write = sent.stream()
                    .map(LoggedRequest::request)
                    .filter(request -> request.path().equals("/v3/kv/txn"))
                    .findFirst()
                    .orElseThrow();
            assertThatNoException().isThrownBy(() -> session.run(write));
            assertThat(value("/a")).contains("1");
            for (LoggedRequest request : sent) {
                assertThat(request.isRepeatable()).isTrue();
                assertThatNoException().isThrownBy(() -> session.run(request.request()));
            }
        }
        Writes.applied(client, Write.put(Key.of("/a"), Bytes.of("2"), Ttl.NONE));
        for (LoggedRequest request : sent) {
            run(Program.CURL, request.request());
            run(Program.ETCDCTL, request.request());
        }
        assertThat(value("/a")).contains("1");
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void copiedLinesWriteTheSameBytesUnderBash(ApiVersion api, @TempDir Path folder) throws Exception {
        ProcessBuilder bash = new ProcessBuilder(
                ExternalProgram.BASH.path(), "-e", folder.resolve("seed.sh").toString());
        start(Kind.ETCD);
        Map<String, String> keys = PutLinesTest.awkwardKeys(1, 20, api == ApiVersion.V2 ? "/" : "");
        try (TestKit kit = new TestKit();
                V2Client v2 = new V2Client(client.endpoints(), ClientOptions.defaults())) {
            ClusterClient source = kit.cluster().otherClient(api);
            for (var key : keys.entrySet()) {
                Writes.applied(source, Write.put(new Key(Bytes.of(key.getKey())), Bytes.of(key.getValue()), Ttl.NONE));
            }
            Files.writeString(
                    folder.resolve("seed.sh"),
                    PutLines.read(source.keys(), List.of(TreePath.ROOT), 10_000).text());
            bash.environment().put("ETCDCTL_ENDPOINTS", text.endpoint().toString());
            Process process = bash.redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();

            Map<String, String> written = new HashMap<>();
            ClusterClient target = api == ApiVersion.V2 ? v2 : client;
            var _ = target.keys()
                    .walk(
                            Walk.subtree(TreePath.ROOT),
                            row -> written.put(
                                    row.path().bytes().text(),
                                    row.value().orElseThrow().text()));
            assertThat(written).isEqualTo(keys);
        }
    }

    private void run(Program program, Write write) throws Exception {
        var _ = run(program, V3.of(write).orElseThrow());
    }

    private String run(Program program, Request request) throws Exception {
        return shell(text.line(program, request).orElseThrow());
    }

    private void call(String method, String json) throws Exception {
        assertThat(shell("curl -s %s/v3/%s -d %s".formatted(text.endpoint(), method, Quoting.sh(json))))
                .contains("header");
    }

    private static String shell(String line) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
        Process sh = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try (OutputStream in = sh.getOutputStream()) {
            in.write((PASSWORD + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // The command has closed its input without reading a password, which is not an error.
        }
        String out = new String(sh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var _ = sh.waitFor();
        return out;
    }

    private Optional<String> value(String path) throws Exception {
        return node(path).flatMap(KeyNode::value).map(Bytes::text);
    }

    private Optional<KeyNode> node(String path) throws Exception {
        return client.keys().findInTree(TreePath.of(path));
    }
}
