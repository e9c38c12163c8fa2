package io.e3fx.launcher.cli.etcdctl.v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cli.Main;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.messages.AlarmMember;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.AlarmType;
import io.e3fx.messages.AuthRoleGetResponse;
import io.e3fx.messages.AuthStatusResponse;
import io.e3fx.messages.AuthenticateResponse;
import io.e3fx.messages.ClusterProto;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.KvProto;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseProto;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.Permission;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchProto;
import io.e3fx.messages.WatchResponse;
import io.e3fx.testkit.FreePorts;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the requests and output of {@code e3fx ctl} with ETCDCTL_API=3. {@code EtcdctlV3ComparisonIT} also compares
 * every command with the real etcdctl.
 */
class CtlV3Test {

    private static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(Long.parseUnsignedLong("14841639068965178418"))
            .setMemberId(Long.parseUnsignedLong("10276657743932975437"))
            .setRevision(7)
            .setRaftTerm(2)
            .build();

    private static final Status STOPPED = Status.UNAVAILABLE.withDescription("etcdserver: server stopped");

    private FakeGrpcMember member;
    private FakeGrpcMember second;

    @BeforeEach
    void start() throws IOException {
        member = new FakeGrpcMember();
        second = new FakeGrpcMember();
    }

    @AfterEach
    void stop() {
        second.close();
        member.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "put a b                 | KV/Put               | {'key':'YQ==','value':'Yg=='}",
                "put a --ignore-value    | KV/Put               | {'key':'YQ==','ignore_value':true}",
                "put a b --lease=ff      | KV/Put               | {'key':'YQ==','value':'Yg==','lease':'255'}",
                "del a --prefix          | KV/DeleteRange       | {'key':'YQ==','range_end':'Yg=='}",
                "del a b                 | KV/DeleteRange       | {'key':'YQ==','range_end':'Yg=='}",
                "del a --from-key        | KV/DeleteRange       | {'key':'YQ==','range_end':'AA=='}",
                "lease grant 60          | Lease/LeaseGrant     | {'TTL':'60'}",
                "member remove bd0       | Cluster/MemberRemove | {'ID':'3024'}",
                "compaction 5 --physical | KV/Compact           | {'revision':'5','physical':true}"
            })
    void translatesArgumentsIntoRequest(String arguments, String method, String body) throws IOException {
        ctl(arguments.split(" +")).assertStatus(0);

        assertThat(member.calls().getLast().method()).isEqualTo(method);
        assertThat(lastRequest(member)).isEqualTo(body);
    }

    @Test
    void keysArePrintedInEachFormat() {
        KeyValue.Builder pair = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setCreateRevision(3)
                .setModRevision(4)
                .setVersion(2)
                .setValue(ByteString.fromHex("c2a2ff0a"));
        member.respond(
                Status.OK,
                RangeResponse.newBuilder()
                        .setHeader(HEADER)
                        .addKvs(pair)
                        .setCount(1)
                        .build());

        assertThat(ctl("get", "a", "--hex").out()).isEqualTo("\\x61\n\\xc2\\xa2\\xff\\x0a\n");
        assertThat(ctl("get", "a", "-w", "fields").out())
                .contains("\"Key\" : \"a\"\n", "\"Value\" : \"¢\\xff\\n\"\n", "\"Lease\" : 0\n");
        assertThat(ctl("get", "a", "-w", "json").out())
                .startsWith("{\"header\":{\"cluster_id\":14841639068965178418,")
                .endsWith("\"version\":2,\"value\":\"wqL/Cg==\"}],\"count\":1}\n");
        assertThat(ctl("get", "a", "-w", "table"))
                .isEqualTo(new CommandRun(4, "", "Error: table not supported as output format\n"));
    }

    @ParameterizedTest
    @CsvSource({"--debug", "--discovery-srv=x", "--keepalive-time=2s"})
    void rejectsUnsupportedEtcdctlFlags(String flag) {
        CommandRun runResult = ctl("get", "a", flag);

        runResult.assertStatus(1);
        assertThat(runResult.err())
                .startsWith("Error: " + flag.split("=")[0] + " is not supported by e3fx; use etcd's own etcdctl");
    }

    @Test
    void attachedKeysKeepTheirBytesInAPipe() {
        member.respond(
                Status.OK,
                LeaseTimeToLiveResponse.newBuilder()
                        .setTTL(5)
                        .setGrantedTTL(9)
                        .addKeys(ByteString.copyFromUtf8("a\033\r"))
                        .addKeys(ByteString.copyFromUtf8("b"))
                        .build());
        assertThat(ctl("lease", "timetolive", "1", "--keys").out()).endsWith("attached keys([a\033\r b])\n");
    }

    @Test
    void permissionsKeepTheirBytesInAPipe() {
        member.respond(
                Status.OK,
                AuthRoleGetResponse.newBuilder()
                        .addPerm(Permission.newBuilder()
                                .setKey(ByteString.fromHex("c2"))
                                .setRangeEnd(ByteString.fromHex("ff")))
                        .build());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream pipe = new PrintStream(out, true, StandardCharsets.UTF_8);
        int status = Main.run(
                new Console(InputStream.nullInputStream(), pipe, pipe), environment(), "ctl", "role", "get", "r");

        String printed = out.toString(StandardCharsets.ISO_8859_1);
        assertThat(status).as(printed).isZero();
        assertThat(printed).contains("[\u00c2, \u00ff)");
    }

    @Test
    void saysHowToRunAV2Command() {
        assertThat(ctl("-u", "root", "member", "list").err()).contains("-u is a v2 flag", "ETCDCTL_API=2");
        assertThat(CommandRun.of(environment(), "etcdctl", "set", "a", "b").err())
                .contains("set is a v2 command", "e3fx env --api 2");
    }

    @Test
    void alarmsAreListedAndDisarmed() {
        member.respond(Status.OK, nospace());
        CommandRun printed = new CommandRun(0, "memberID:10276657743932975437 alarm:NOSPACE \n", "");

        assertThat(ctl("alarm", "list")).isEqualTo(printed);
        assertThat(ctl("alarm", "disarm")).isEqualTo(printed);
        assertThat(member.calls().getLast().request())
                .isEqualTo(AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(HEADER.getMemberId())
                        .setAlarm(AlarmType.NOSPACE)
                        .build()
                        .toByteString());
    }

    @Test
    void endpointWithAlarmIsUnhealthy() {
        member.respond(Status.OK, RangeResponse.getDefaultInstance());
        member.respond(Status.OK, nospace());

        CommandRun runResult = ctl("endpoint", "health");

        runResult.assertStatus(1);
        assertThat(runResult.err())
                .endsWith(
                        " is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \nError: unhealthy cluster\n");
    }

    private static AlarmResponse nospace() {
        return AlarmResponse.newBuilder()
                .setHeader(HEADER)
                .addAlarms(AlarmMember.newBuilder()
                        .setMemberID(HEADER.getMemberId())
                        .setAlarm(AlarmType.NOSPACE))
                .build();
    }

    @ParameterizedTest
    @CsvSource({"OK", "UNAVAILABLE"})
    void incompleteSnapshotKeepsTheExistingFile(Status.Code end, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("backup.db"), "good");
        member.respond(
                end.toStatus(),
                SnapshotResponse.newBuilder()
                        .setBlob(ByteString.copyFrom(new byte[4096]))
                        .setRemainingBytes(4096)
                        .build());

        ctl("snapshot", "save", file.toString()).assertStatus(5);
        assertThat(file).hasContent("good");
        assertThat(folder.toFile().list()).containsExactly("backup.db");
    }

    @Test
    void rejectsUnsupportedEtcdctlCommands() {
        assertThat(ctl("snapshot", "restore", "x", "--data-dir", "y").err())
                .startsWith("Error: restore is not supported by e3fx; use etcd's own etcdctl");
    }

    @Test
    void acceptsFlagsBeforeOrAfterCommand() {
        CommandRun before = CommandRun.untimed(
                "", Map.of("ETCDCTL_API", "3"), "ctl", "--endpoints=" + member.endpoint(), "put", "a", "b");
        CommandRun behind = CommandRun.untimed(
                "", Map.of("ETCDCTL_API", "3"), "ctl", "put", "a", "b", "--endpoints", member.endpoint());

        assertThat(before).isEqualTo(new CommandRun(0, "OK\n", "")).isEqualTo(behind);
    }

    @Test
    void readsTransactionFromStandardInput() throws IOException {
        member.respond(
                Status.OK,
                TxnResponse.newBuilder().setHeader(HEADER).setSucceeded(true).build());

        CommandRun runResult = CommandRun.untimed(
                "val(\"a\\x00\") = \"b\"\nmod(\"a\") > \"1\"\n\nput a 'b c'\n\ndel a\n\n", environment(), "ctl", "txn");

        assertThat(runResult).isEqualTo(new CommandRun(0, "SUCCESS\n", ""));
        assertThat(lastRequest(member))
                .isEqualTo("{'compare':[{'target':'VALUE','key':'YQA=','value':'Yg=='},"
                        + "{'result':'GREATER','target':'MOD','key':'YQ==','mod_revision':'1'}],"
                        + "'success':[{'request_put':{'key':'YQ==','value':'YiBj'}}],"
                        + "'failure':[{'request_delete_range':{'key':'YQ=='}}]}");
    }

    @Test
    void authenticatesBeforeSendingRequest() {
        member.respond(
                Status.OK, AuthenticateResponse.newBuilder().setToken("t.9").build());
        member.respond(Status.OK, PutResponse.getDefaultInstance());

        ctl("put", "a", "b", "--user=ann:geheim").assertStatus(0);

        assertThat(member.calls())
                .extracting(FakeGrpcMember.Call::method)
                .containsExactly("Auth/Authenticate", "KV/Put");
        assertThat(member.calls().getFirst().token()).isEmpty();
        assertThat(member.calls().getLast().token()).contains("t.9");
    }

    @Test
    void reportsMissingQuorumWithEtcdsMessage() {
        member.respond(Status.UNAVAILABLE.withDescription("etcdserver: request timed out"));

        assertThat(ctl("get", "a"))
                .isEqualTo(new CommandRun(1, "", "Error: etcdserver: request timed out\n"))
                .isEqualTo(ctl("put", "a", "b"));
    }

    @Test
    void reportsClosedPortAsConnectionRefused() {
        String unreachable = "http://127.0.0.1:" + FreePorts.next();

        assertThat(ctl("put", "a", "b", "--endpoints=" + unreachable))
                .isEqualTo(new CommandRun(1, "", "Error: " + unreachable + ": connection refused\n"));
    }

    @Test
    void doesNotRetryWriteWithUnknownOutcome() {
        member.respond(STOPPED);

        ctl("put", "a", "b", bothEndpoints()).assertStatus(1);
        assertThat(second.calls()).isEmpty();
    }

    @Test
    void keepAliveFailsOverIfMemberHasStopped() {
        member.respond(STOPPED);
        second.respond(
                Status.OK,
                LeaseKeepAliveResponse.newBuilder().setID(255).setTTL(60).build());

        assertThat(ctl("lease", "keep-alive", "ff", "--once", bothEndpoints()))
                .isEqualTo(new CommandRun(0, "lease 00000000000000ff keepalived with TTL(60)\n", ""));
    }

    @Test
    void resumesWatchFromLastEventRatherThanHeaderRevision() throws IOException {
        member.respond(STOPPED, created(), events(1, "b"));
        member.respond(STOPPED);
        second.respond(Status.OK, RangeResponse.newBuilder().setHeader(HEADER).build());
        second.respond(Status.OK, created(), canceled());

        CommandRun runResult = ctl("watch", "a", "--rev=2", bothEndpoints());

        assertThat(runResult.out()).isEqualTo("PUT\na\nb\n");
        runResult.assertStatus(5);
        assertThat(lastRequest(second)).isEqualTo("{'create_request':{'key':'YQ==','start_revision':'4'}}");
    }

    @Test
    void printsARevisionOnceIfTheStreamEndsInsideIt() throws IOException {
        member.respond(
                STOPPED, created(), events(1, "b").toBuilder().setFragment(true).build());
        member.respond(Status.OK, RangeResponse.newBuilder().setHeader(HEADER).build());
        member.respond(Status.OK, created(), events(2, "b"), canceled());

        assertThat(ctl("watch", "a", "--rev=3").out()).isEqualTo("PUT\na\nb\n".repeat(2));
        assertThat(lastRequest(member)).contains("'start_revision':'3'");
    }

    @Test
    void keepAliveLeavesItsStreamOpenForTheGrpcProxy() {
        member.respond(Status.CANCELLED.withDescription("context canceled"));
        member.respond(Status.OK, LeaseKeepAliveResponse.newBuilder().setTTL(60).build());

        assertThat(ctl("lease", "keep-alive", "ff", "--once").out()).contains("TTL(60)");
    }

    @Test
    void printsLargeWatchResponseAsOneMessageWithHeader() {
        member.respond(Status.OK, created(), events(3, "b".repeat(700_000)), canceled());

        List<String> lines = ctl("watch", "a", "-w", "json").out().lines().toList();

        assertThat(lines).hasSize(2);
        assertThat(lines.getFirst().split("mod_revision")).hasSize(4);
        assertThat(lines.getFirst().substring(0, 100)).contains("\"revision\":7");
    }

    @Test
    void watchExitsWhenOutputIsClosed() {
        member.respond(Status.OK, created(), events(1, "b"), canceled());

        withClosedOutput("ctl", "watch", "a").assertStatus(0);
    }

    @Test
    void keepAliveExitsWhenOutputIsClosed() {
        member.respond(Status.OK, LeaseKeepAliveResponse.newBuilder().setTTL(1).build());
        member.respond(STOPPED);

        withClosedOutput("ctl", "lease", "keep-alive", "ff").assertStatus(0);
    }

    @ParameterizedTest
    @CsvSource({"1,0", "t,f", "T,F", "true,false", "TRUE,FALSE", "True,False"})
    void booleansTakeEverySpellingOfGo(String on, String off) {
        member.respond(Status.OK, created(), events(1, "b"), canceled());
        Map<String, String> variables = new HashMap<>(environment());
        Map.of(on, "PUT\n\\x61\n\\x62\n", off, "PUT\na\nb\n").forEach((spelling, printed) -> {
            variables.put("ETCDCTL_HEX", spelling);
            assertThat(CommandRun.untimed("", variables, "ctl", "watch", "a").out())
                    .isEqualTo(printed);
            assertThat(ctl("watch", "a", "--debug=" + off, "--hex=" + spelling).out())
                    .isEqualTo(printed);
            CommandRun.untimed("", Map.of(), "du", "--json=" + spelling, "--insecure-transport=" + spelling, "--help")
                    .assertStatus(0);
        });
    }

    @Test
    void printsAuthStatus() {
        member.respond(
                Status.OK,
                AuthStatusResponse.newBuilder()
                        .setEnabled(true)
                        .setAuthRevision(4)
                        .build());

        assertThat(ctl("auth", "status"))
                .isEqualTo(new CommandRun(0, "Authentication Status: true\nAuthRevision: 4\n", ""));
        assertThat(member.calls().getLast().method()).isEqualTo("Auth/AuthStatus");
    }

    @Test
    void revokingAllKeysPrintsNoZeroByte() {
        assertThat(ctl("role", "revoke-permission", "r", "", "--prefix").out())
                .isEqualTo("Permission of range [, <open ended> is revoked from role r\n");
    }

    private CommandRun withClosedOutput(String... arguments) {
        PrintStream closed = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        closed.close();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console =
                new Console(InputStream.nullInputStream(), closed, new PrintStream(err, true, StandardCharsets.UTF_8));
        return new CommandRun(Main.run(console, environment(), arguments), "", err.toString(StandardCharsets.UTF_8));
    }

    private static WatchResponse created() {
        return WatchResponse.newBuilder().setHeader(HEADER).setCreated(true).build();
    }

    private static WatchResponse canceled() {
        return WatchResponse.newBuilder().setHeader(HEADER).setCanceled(true).build();
    }

    /** Returns put events at revision 3. */
    private static WatchResponse events(int count, String value) {
        KeyValue.Builder pair = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setValue(ByteString.copyFromUtf8(value))
                .setModRevision(3);
        return WatchResponse.newBuilder()
                .setHeader(HEADER)
                .addAllEvents(Collections.nCopies(
                        count, Event.newBuilder().setKv(pair).build()))
                .build();
    }

    /** Returns the last request as JSON with single quotes. */
    private static String lastRequest(FakeGrpcMember member) throws IOException {
        FakeGrpcMember.Call call = member.calls().getLast();
        Descriptor type = Stream.of(
                        KvProto.getDescriptor(),
                        LeaseProto.getDescriptor(),
                        ClusterProto.getDescriptor(),
                        WatchProto.getDescriptor())
                .flatMap(file -> file.getServices().getFirst().getMethods().stream())
                .filter(method -> call.method().endsWith("/" + method.getName()))
                .findFirst()
                .orElseThrow()
                .getInputType();
        return MessageJson.text(DynamicMessage.parseFrom(type, call.request())).replace('"', '\'');
    }

    private String bothEndpoints() {
        return "--endpoints=" + member.endpoint() + "," + second.endpoint();
    }

    private CommandRun ctl(String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "ctl";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return CommandRun.untimed("", environment(), all);
    }

    private Map<String, String> environment() {
        return CommandRun.untimedVariables(Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", member.endpoint()));
    }
}
