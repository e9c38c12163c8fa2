package io.e3fx.launcher.cli.etcdctl.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.FakeMember;
import io.e3fx.launcher.cli.CommandRun;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the endpoints, credentials, timeouts and connection errors of {@code ctl}. */
@Timeout(30)
class ConnectionTest {

    private static final String VALUE =
            "{\"action\":\"get\",\"node\":{\"key\":\"/k\",\"value\":\"v\",\"modifiedIndex\":1,\"createdIndex\":1}}";

    private final AtomicReference<FakeMember.Script> members =
            new AtomicReference<>((_, out) -> advertise(out, "\"" + url() + "\""));
    private final AtomicReference<FakeMember.Script> keys = new AtomicReference<>(
            (_, out) -> FakeMember.write(out, 200, "application/json", FakeMember.INDEXES, VALUE));
    private FakeMember member;

    @BeforeEach
    void start() throws IOException {
        member = new FakeMember((request, out) -> {
            boolean isMembers = request.line().contains(" /v2/members");
            (isMembers ? members : keys).get().respond(request, out);
        });
    }

    @AfterEach
    void stop() throws IOException {
        member.close();
    }

    @Test
    void acceptsPasswordInUsernameOption() {
        assertThat(ctl("", "-u", "root:a:b", "get", "/k").out()).isEqualTo("v\n");
        assertThat(authorization()).isEqualTo("Basic cm9vdDphOmI=");
    }

    @Test
    void promptsForMissingPassword() {
        assertThat(ctl("secret\nrest", "-u", "root", "set", "/k")).isEqualTo(new CommandRun(0, "Password: \nv\n", ""));
        assertThat(authorization()).isEqualTo("Basic cm9vdDpzZWNyZXQ=");
        assertThat(member.requests().getLast().body()).isEqualTo("value=rest");
    }

    @Test
    void readsUserFromEnvironment() {
        Map<String, String> environment = Map.of("ETCDCTL_ENDPOINTS", url(), "ETCDCTL_USERNAME", "root:secret");

        CommandRun.untimed("", environment, "ctl", "get", "/k").assertStatus(0);
        assertThat(authorization()).isEqualTo("Basic cm9vdDpzZWNyZXQ=");
    }

    @Test
    void optionOverridesEnvironment() {
        Map<String, String> environment = Map.of("ETCDCTL_ENDPOINTS", "http://127.0.0.1:1");

        CommandRun.untimed("", environment, "ctl", "-C", url(), "get", "/k").assertStatus(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETCDCTL_ENDPOINTS", "ETCDCTL_ENDPOINT", "ETCDCTL_PEERS"})
    void readsEndpointsFromEnvironment(String variable) {
        CommandRun.untimed("", Map.of(variable, url()), "ctl", "get", "/k").assertStatus(0);
    }

    @Test
    void rejectsSrvDiscoveryAndSuggestsEndpointsOption() {
        String rejection = "--discovery-srv is not supported: specify the members with --endpoints URL[,URL]\n";
        Map<String, String> environment = Map.of("ETCDCTL_DISCOVERY_SRV", "example.org");

        assertThat(ctl("", "--discovery-srv", "example.org", "ls")).isEqualTo(new CommandRun(1, "", rejection));
        assertThat(CommandRun.untimed("", environment, "ctl", "ls")).isEqualTo(new CommandRun(1, "", rejection));
        ctl("", "--insecure-discovery", "get", "/k").assertStatus(0);
    }

    @Test
    void reportsMissingCertificateFiles() {
        assertThat(ctl("", "--ca-file", "nosuch.pem", "ls"))
                .isEqualTo(new CommandRun(1, "", "open nosuch.pem: no such file or directory\n"));
        assertThat(ctl("", "--cert-file", "nosuch.pem", "ls"))
                .isEqualTo(new CommandRun(1, "", "open nosuch.pem: no such file or directory\n"));
        assertThat(ctl("", "--cert-file", "client/src/test/resources/tls/client-ec.pem", "ls")
                        .err())
                .contains("a certificate and its key are both required");
    }

    @Test
    void timesOutOnUnresponsiveMember() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        keys.set((_, _) -> await(never));

        // Use --no-sync to skip member discovery, which could time out before the get request is sent.
        assertThat(ctl("", "--no-sync", "--timeout", "50ms", "get", "/k"))
                .isEqualTo(new CommandRun(4, "", """
                                Error:  client: etcd cluster is unavailable or misconfigured; error #0: client: endpoint %1$s exceeded header timeout

                                error #0: client: endpoint %1$s exceeded header timeout

                                """.formatted(url())));
        assertThat(ctl("", "--no-sync", "--timeout", "0", "--total-timeout", "50ms", "get", "/k"))
                .isEqualTo(new CommandRun(4, "", "Error:  context deadline exceeded\n"));
        never.countDown();
    }

    @Test
    void totalTimeoutAppliesToMemberDiscovery() {
        CountDownLatch never = new CountDownLatch(1);
        members.set((_, _) -> await(never));

        assertThat(ctl("", "--timeout", "0", "--total-timeout", "50ms", "get", "/k"))
                .isEqualTo(new CommandRun(2, "", "Error:  context deadline exceeded\n"));
        never.countDown();
    }

    @Test
    void usesGivenEndpointIfMemberDiscoveryFails() {
        members.set((_, out) -> FakeMember.write(out, 503, "text/plain", "", "busy\n"));

        assertThat(ctl("", "get", "/k")).isEqualTo(new CommandRun(0, "v\n", ""));
    }

    @Test
    void failsIfClusterPublishesNoClientUrls() {
        members.set((_, out) -> advertise(out, ""));

        assertThat(ctl("", "get", "/k"))
                .isEqualTo(new CommandRun(
                        4,
                        "",
                        "etcd cluster has no published client endpoints.\n"
                                + "Try '--no-sync' if you want to access non-published client endpoints("
                                + url()
                                + ").\nError:  client: no endpoints available\n"));
    }

    @Test
    void doesNotRetryWriteWithUnknownOutcome() {
        members.set((_, out) -> advertise(out, "\"" + url() + "\",\"" + url() + "/\""));
        keys.set((_, _) -> FakeMember.Script.cut());

        CommandRun runResult = ctl("", "set", "/k", "v");

        runResult.assertStatus(4);
        assertThat(runResult.err())
                .startsWith("Error:  client: etcd cluster is unavailable or misconfigured; error #0: " + url())
                .endsWith("The request may have been applied anyway: check before you retry.\n");
        assertThat(member.lines()).containsExactly("GET /v2/members", "PUT /v2/keys/k");
    }

    @Test
    void retriesReadOnAnotherMember() {
        members.set((_, out) -> advertise(out, "\"" + url() + "\",\"" + url() + "/\""));
        keys.set((request, out) -> {
            if (member.requests().size() == 2) {
                FakeMember.Script.cut();
            }
            FakeMember.write(out, 200, "application/json", FakeMember.INDEXES, VALUE);
        });

        assertThat(ctl("", "get", "/k")).isEqualTo(new CommandRun(0, "v\n", ""));
        assertThat(member.requests()).hasSize(3);
    }

    @Test
    void debuggingShowsEachRequestAsACurlCommand() {
        assertThat(ctl("", "--debug", "set", "/k", "a\"b").err()).isEqualTo("""
                        start to sync cluster using endpoints(%1$s)
                        cURL Command: curl -X GET %1$s/v2/members
                        got endpoints(%1$s) after sync
                        Cluster-Endpoints: %1$s
                        cURL Command: curl -X PUT %1$s/v2/keys/k -d "value=a%%22b"
                        """.formatted(url()));
    }

    private CommandRun ctl(String input, String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "ctl";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return CommandRun.untimed(input, Map.of("ETCDCTL_ENDPOINTS", url()), all);
    }

    private String url() {
        return member.endpoint().toString();
    }

    private String authorization() {
        return member.requests().getLast().header("Authorization").orElse("");
    }

    private static void advertise(java.io.OutputStream out, String urls) throws IOException {
        FakeMember.write(
                out,
                200,
                "application/json",
                "",
                "{\"members\":[{\"id\":\"ad\",\"name\":\"one\",\"peerURLs\":[\"http://a:1\"],\"clientURLs\":["
                        + urls
                        + "]}]}");
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
