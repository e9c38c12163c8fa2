package io.e3fx.client.v2;

import static io.e3fx.client.v2.Clients.client;
import static io.e3fx.client.v2.Clients.unreachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.e3fx.client.Attempt;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.FakeMember;
import io.e3fx.client.Key;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Untimed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests key requests, errors and failover. */
@Timeout(30)
class V2ClientTest {

    private static final String NODE = "{\"key\":\"/foo\",\"value\":\"bar\",\"modifiedIndex\":27,\"createdIndex\":20}";
    private static final String SET = "{\"action\":\"set\",\"node\":" + NODE + "}\n";
    private static final String GET = "{\"action\":\"get\",\"node\":" + NODE + "}\n";
    private static final V2Node FOO = new V2Node(
            TreePath.of("/foo"),
            Optional.of(Bytes.of("bar")),
            false,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            27,
            20);

    @Test
    void replyCarriesIndexesClusterIdAndEndpoint() throws Exception {
        try (FakeMember member = FakeMember.json(200, GET);
                V2Client client = client(member.endpoint())) {
            assertThat(client.get("/foo"))
                    .isEqualTo(new Reply<>(
                            FOO,
                            OptionalLong.of(27),
                            OptionalLong.of(31),
                            OptionalLong.of(4),
                            Optional.of("8f2a2ec5c0087dcb"),
                            member.endpoint()));
        }
    }

    @Test
    void replyOmitsMissingHeaders() throws Exception {
        try (FakeMember member = new FakeMember((_, out) -> FakeMember.write(
                        out, 200, "application/json", "", "{\"etcdserver\":\"3.4.23\",\"etcdcluster\":\"3.4.0\"}"));
                V2Client client = client(member.endpoint())) {
            assertThat(client.version())
                    .isEqualTo(new Reply<>(
                            new ServerVersion("3.4.23", "3.4.0"),
                            OptionalLong.empty(),
                            OptionalLong.empty(),
                            OptionalLong.empty(),
                            Optional.empty(),
                            member.endpoint()));
        }
    }

    @Test
    void streamsChildrenAndRestartsListingAfterFailover() throws Exception {
        String first = "{\"action\":\"get\",\"node\":{\"key\":\"/d\",\"dir\":true,\"nodes\":[" + NODE;
        String rest = "],\"modifiedIndex\":9,\"createdIndex\":9}}";
        try (FakeMember broken = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, first);
                    FakeMember.Script.cut();
                });
                FakeMember whole = FakeMember.json(200, first + "," + NODE + rest);
                V2Client client = client(broken.endpoint(), whole.endpoint())) {
            List<String> reported = new ArrayList<>();
            long[] bytes = new long[1];
            Reply<V2Node> reply = client.list(TreePath.of("/d"), new Listing() {
                @Override
                public void begin() {
                    reported.clear();
                }

                @Override
                public void child(KeyNode child) {
                    reported.add(child.path().toString());
                }

                @Override
                public void received(long count) {
                    bytes[0] = count;
                }
            });
            assertThat(reported).containsExactly("/foo", "/foo");
            assertThat(bytes[0]).isEqualTo((first + "," + NODE + rest).length());
            assertThat(reply.value().isDirectory()).isTrue();
            assertThat(reply.value().nodes()).isEmpty();
            assertThat(reply.value().modRevision()).isEqualTo(9);
            assertThat(reply.etcdIndex()).hasValue(27);
        }
    }

    @Test
    void encodesReadOptionsInQuery() throws Exception {
        try (FakeMember member = FakeMember.json(200, GET);
                V2Client client = client(member.endpoint())) {
            client.get("");
            client.get("a b/ü%?#+");
            client.get("/d/", ReadOption.SORTED, ReadOption.RECURSIVE, ReadOption.QUORUM);

            assertThat(member.lines())
                    .containsExactly(
                            "GET /v2/keys/",
                            "GET /v2/keys/a%20b/%C3%BC%25%3F%23%2B",
                            "GET /v2/keys/d?quorum=true&recursive=true&sorted=true");
        }
    }

    @Test
    void encodesEachWriteOperation() throws Exception {
        try (FakeMember member = FakeMember.json(200, SET);
                V2Client client = client(member.endpoint())) {
            client.set("/k", "v w");
            client.set("/k", "é", Ttl.of(Duration.ofMillis(1500)));
            client.create("/k", "", Ttl.NONE);
            client.update("/k", "v", Ttl.NONE);
            client.refresh("/k", new Ttl.Seconds(9));
            client.refresh("/k", new Ttl.Seconds(9), Guard.modRevision(5));
            client.compareAndSwap("/k", "v", Guard.modRevision(7), Ttl.NONE);
            client.compareAndSwap(
                    "/k", "v", new Guard.Matches(OptionalLong.of(7), Optional.of(Bytes.of("a b"))), Ttl.NONE);
            client.createInOrder("/q", "v", Ttl.NONE);
            client.mkdir("/d", Ttl.NONE);
            client.updateDirectory("/d", new Ttl.Seconds(5));
            client.delete("/k");
            client.deleteDirectory("/d");
            client.deleteRecursively("/d");
            client.compareAndDelete("/k", new Guard.Matches(OptionalLong.empty(), Optional.of(Bytes.of("é"))));

            assertThat(member.requests().stream().map(r -> r.line().replace(" HTTP/1.1", "") + " " + r.body()))
                    .containsExactly(
                            "PUT /v2/keys/k value=v+w",
                            "PUT /v2/keys/k ttl=2&value=%C3%A9",
                            "PUT /v2/keys/k?prevExist=false value=",
                            "PUT /v2/keys/k?prevExist=true value=v",
                            "PUT /v2/keys/k?prevExist=true refresh=true&ttl=9",
                            "PUT /v2/keys/k?prevIndex=5 refresh=true&ttl=9",
                            "PUT /v2/keys/k?prevIndex=7 value=v",
                            "PUT /v2/keys/k?prevIndex=7&prevValue=a+b value=v",
                            "POST /v2/keys/q value=v",
                            "PUT /v2/keys/d?dir=true&prevExist=false ",
                            "PUT /v2/keys/d?dir=true&prevExist=true ttl=5",
                            "DELETE /v2/keys/k ",
                            "DELETE /v2/keys/d?dir=true ",
                            "DELETE /v2/keys/d?recursive=true ",
                            "DELETE /v2/keys/k?prevValue=%C3%A9 ");
            assertThat(member.requests().getFirst().header("Content-Type"))
                    .contains("application/x-www-form-urlencoded");
        }
    }

    @Test
    void reusesOneConnectionAndSendsNoUpgradeHeader() throws Exception {
        try (FakeMember member = FakeMember.json(200, GET);
                V2Client client = client(member.endpoint())) {
            client.get("/a");
            client.health();

            client.set("/b", "x");

            assertThat(member.connections()).isEqualTo(1);
            assertThat(member.requests())
                    .allSatisfy(r -> assertThat(r.header("Upgrade")).isEmpty());
        }
    }

    @Test
    void reportsKeyErrorAsRejectionWithCode() throws Exception {
        try (FakeMember member = FakeMember.json(
                        404, "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/foo\",\"index\":7}\n");
                V2Client client = client(member.endpoint())) {
            RejectedException rejected = catchThrowableOfType(RejectedException.class, () -> client.get("/foo"));

            assertThat(rejected.error())
                    .isEqualTo(new V2Error(404, 100, "Key not found", Optional.of("/foo"), OptionalLong.of(7)));
            assertThat(rejected.reason()).isEqualTo(EtcdException.Reason.NOT_FOUND);
            assertThat(rejected).hasMessage("100: Key not found (/foo) [7]");
            assertThat(rejected.endpoint()).contains(member.endpoint());
        }
    }

    @Test
    void reportsNonJsonPageAsUnexpectedReply() throws Exception {
        try (FakeMember member = new FakeMember((_, out) ->
                        FakeMember.write(out, 404, "text/plain; charset=utf-8", "", "404 page not found\n"));
                V2Client client = client(member.endpoint())) {
            assertThatThrownBy(() -> client.set("/foo", "x"))
                    .isInstanceOf(UnexpectedReplyException.class)
                    .hasMessage(member.endpoint() + ": HTTP 404: 404 page not found");
        }
    }

    @Test
    void readFailsOverFromUnavailableMembers() throws Exception {
        try (FakeMember cutting = new FakeMember((_, _) -> FakeMember.Script.cut());
                FakeMember leaderless = FakeMember.json(
                        500, "{\"errorCode\":300,\"message\":\"Raft Internal Error\",\"cause\":\"x\",\"index\":0}");
                FakeMember garbled = FakeMember.json(200, "{\"action\":");
                FakeMember good = FakeMember.json(200, GET);
                V2Client client = client(
                        unreachable(),
                        cutting.endpoint(),
                        leaderless.endpoint(),
                        garbled.endpoint(),
                        good.endpoint())) {
            assertThat(client.get("/foo").endpoint()).isEqualTo(good.endpoint());
            assertThat(client.get("/foo").endpoint()).isEqualTo(good.endpoint());
            assertThat(leaderless.requests())
                    .as("the endpoint that responded last is tried first")
                    .hasSize(1);
        }
    }

    @Test
    void closedClientRejectsRequests() throws Exception {
        V2Client client = client(Endpoint.parse("http://127.0.0.1:1"));
        client.close();

        assertThatThrownBy(client::version)
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining("closed");
    }

    @Test
    void failedReadListsEveryAttempt() throws Exception {
        try (FakeMember leaderless =
                        new FakeMember((_, out) -> FakeMember.write(out, 503, "text/plain", "", "busy\n"));
                V2Client client = client(unreachable(), leaderless.endpoint())) {
            UnavailableException unavailable =
                    catchThrowableOfType(UnavailableException.class, () -> client.get("/foo"));

            assertThat(unavailable.attempts().getFirst().problem()).isEqualTo("connection refused");
            assertThat(unavailable.attempts().getLast())
                    .isEqualTo(new Attempt(
                            leaderless.endpoint(),
                            Attempt.Kind.FAULT,
                            FailureCause.OTHER,
                            "HTTP 503: busy",
                            OptionalInt.of(503)));
        }
    }

    @Test
    void writeFailsOverIfConnectingFails() throws Exception {
        try (FakeMember good = FakeMember.json(200, SET);
                V2Client client = client(unreachable(), good.endpoint())) {
            assertThat(client.set("/foo", "bar").endpoint()).isEqualTo(good.endpoint());
        }
    }

    @Test
    void reportsUnsentWriteAsUnavailable() throws Exception {
        try (V2Client client = client(unreachable(), unreachable())) {
            assertThatThrownBy(() -> client.set("/foo", "bar")).isInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void neverRetriesWriteThatMayHaveBeenSent() throws Exception {
        try (FakeMember cutting = new FakeMember((_, _) -> FakeMember.Script.cut());
                FakeMember other = FakeMember.json(200, SET);
                V2Client client = client(cutting.endpoint(), other.endpoint())) {
            OutcomeUnknownException unknown =
                    catchThrowableOfType(OutcomeUnknownException.class, () -> client.set("/foo", "bar"));
            assertThatThrownBy(() -> client.delete("/foo")).isInstanceOf(OutcomeUnknownException.class);
            assertThatThrownBy(() -> client.createInOrder("/foo", "x", Ttl.NONE))
                    .isInstanceOf(OutcomeUnknownException.class);

            assertThat(unknown.attempt().endpoint()).isEqualTo(cutting.endpoint());
            assertThat(cutting.lines()).containsExactly("PUT /v2/keys/foo", "DELETE /v2/keys/foo", "POST /v2/keys/foo");
            assertThat(other.requests()).isEmpty();
        }
    }

    @Test
    void writeWithoutQuorumReportsUnknownOutcomeAndServerMessage() throws Exception {
        String error = "{\"errorCode\":300,\"message\":\"Raft Internal Error\","
                + "\"cause\":\"etcdserver: request timed out\",\"index\":0}\n";
        try (FakeMember leaderless = FakeMember.json(500, error);
                FakeMember other = FakeMember.json(200, SET);
                V2Client client = client(leaderless.endpoint(), other.endpoint())) {
            OutcomeUnknownException unknown =
                    catchThrowableOfType(OutcomeUnknownException.class, () -> client.set("/foo", "bar"));

            assertThat(ErrorCode.of(unknown.error().orElseThrow())).isEqualTo(ErrorCode.RAFT_INTERNAL);
            assertThat(other.requests()).isEmpty();
        }
    }

    /** The response was recorded from etcd 3.5.30, which left the directory unchanged. */
    @Test
    void failedDirectoryTtlChangeIsRejectedDespiteStatus500() throws Exception {
        String error = "{\"errorCode\":300,\"message\":\"Raft Internal Error\","
                + "\"cause\":\"nodePath /1/d : Not a file ()\",\"index\":0}\n";
        try (FakeMember member = FakeMember.json(500, error);
                V2Client client = client(member.endpoint())) {
            WriteOutcome outcome = client.keys().write(new DirectoryWrite.Update(Key.of("/d"), Ttl.NONE));

            assertThat(outcome)
                    .isInstanceOfSatisfying(
                            WriteOutcome.Rejected.class,
                            rejected -> assertThat(rejected.failure())
                                    .hasMessageContaining("cannot change the TTL of a directory"));
            assertThat(member.requests()).hasSize(1);
        }
    }

    @Test
    void writeWithGarbledResponseHasUnknownOutcome() throws Exception {
        try (FakeMember garbled = FakeMember.json(200, "{\"action\":");
                V2Client client = client(garbled.endpoint())) {
            assertThatThrownBy(() -> client.set("/foo", "bar")).isInstanceOf(OutcomeUnknownException.class);
        }
    }

    @Test
    void timesOutOnUnresponsiveMember() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        ClientLimits limits = ClientLimits.defaults().withTimeouts(Untimed.TIMEOUT, Duration.ofMillis(50));
        try (FakeMember silent = new FakeMember((_, _) -> await(never));
                V2Client client = new V2Client(
                        List.of(silent.endpoint()), ClientOptions.defaults().withLimits(limits))) {
            assertThatThrownBy(() -> client.get("/foo"))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("no response within 50 ms");
            // On a busy machine, the time can run out before the write is sent.
            Throwable failure;
            do {
                assertThat(silent.lines()).noneMatch(line -> line.startsWith("PUT"));
                failure = catchThrowable(() -> client.set("/foo", "x"));
            } while (failure instanceof UnavailableException);
            assertThat(failure).isInstanceOf(OutcomeUnknownException.class);
            never.countDown();
        }
    }

    @Test
    void timesOutOnStalledBody() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        ClientLimits limits = new ClientLimits(
                Untimed.TIMEOUT, Untimed.TIMEOUT, Untimed.TIMEOUT, Duration.ofMillis(50), 1 << 20, 1 << 20, 4000);
        try (FakeMember stopping = new FakeMember((_, out) -> {
                    FakeMember.begin(out, FakeMember.INDEXES);
                    FakeMember.chunk(out, "{\"action\":");
                    await(never);
                });
                V2Client client = new V2Client(
                        List.of(stopping.endpoint()), ClientOptions.defaults().withLimits(limits))) {
            assertThatThrownBy(() -> client.get("/foo"))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("no data received for 50 ms");
            never.countDown();
        }
    }

    @Test
    void interruptCancelsPendingRequest() throws Exception {
        CountDownLatch incoming = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        try (FakeMember silent = new FakeMember((_, _) -> {
                    incoming.countDown();
                    await(never);
                });
                V2Client client = client(silent.endpoint())) {
            FutureTask<Reply<V2Node>> request = new FutureTask<>(() -> client.get("/foo"));
            Thread thread = Thread.ofVirtual().start(request);
            incoming.await();

            thread.interrupt();

            assertThatThrownBy(() -> request.get(10, TimeUnit.SECONDS)).hasCauseInstanceOf(InterruptedException.class);
            never.countDown();
        }
    }

    @Test
    void rejectsInvalidRequestBeforeSending() throws Exception {
        try (FakeMember member = FakeMember.json(200, SET);
                V2Client client = client(member.endpoint())) {
            assertThatThrownBy(() -> client.get("/" + "x".repeat(4000))).isInstanceOf(RejectedException.class);
            assertThatThrownBy(() -> client.set("/k", "\ud800")).isInstanceOf(RejectedException.class);
            client.get("/" + "x".repeat(4000 - "/v2/keys/".length()));

            assertThat(member.requests()).hasSize(1);
        }
    }

    @Test
    void existsSendsHeadRequest() throws Exception {
        try (FakeMember member = new FakeMember((incoming, out) -> {
                    boolean known = incoming.line().contains("known");
                    out.write(("HTTP/1.1 "
                                    + (known ? "200 OK" : "404 Not Found")
                                    + "\r\n"
                                    + FakeMember.INDEXES
                                    + "Content-Type: application/json\r\nContent-Length: 70\r\n\r\n")
                            .getBytes(java.nio.charset.StandardCharsets.US_ASCII));
                    out.flush();
                });
                V2Client client = client(member.endpoint())) {
            assertThat(client.exists(TreePath.of("/known").range()).value()).isTrue();
            assertThat(client.exists(TreePath.of("/other").range()).value()).isFalse();
            assertThat(client.exists(TreePath.of("/known").range()).raftTerm()).hasValue(4);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
