package io.e3fx.launcher.hostile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.MemberProcesses;
import io.e3fx.launcher.hostile.RawConnection.CloseMode;
import io.e3fx.launcher.hostile.StrictResponses.Response;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the defences against web pages that attack a local member through the user's browser: cross-site request
 * forgery (CVE-2018-1098) and DNS rebinding (CVE-2018-1099). Sends browser-like requests to every route.
 */
@Tag("long")
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CrossSiteRequestsIT {
    private static final String EVIL = "Origin: http://evil.test";
    private static final String FORM = "Content-Type: application/x-www-form-urlencoded\r\n";
    private static final String JSON = "Content-Type: application/json\r\n";
    private static final String TEXT = "Content-Type: text/plain\r\n";

    private static final List<String> READS = List.of(
            "/v2/keys",
            "/v2/keys/secret",
            "/v2/keys/secret?quorum=true",
            "/v2/keys/secret?wait=true&waitIndex=1",
            "/v2/members",
            "/v2/members/leader",
            "/v2/auth/enable",
            "/v2/auth/users",
            "/v2/auth/roles",
            "/v2/machines",
            "/v2/stats/self",
            "/v2/stats/store",
            "/v2/stats/leader",
            "/metrics",
            "/debug/vars",
            "/version",
            "/health");

    private static final List<Sent> WRITES = List.of(
            new Sent("PUT", "/v2/keys/pwned", FORM, "value=1"),
            new Sent("PUT", "/v2/keys/pwned?value=1", "", ""),
            new Sent("POST", "/v2/keys/pwned", FORM, "value=1"),
            new Sent("POST", "/v2/keys/pwned?value=1", TEXT, "x=y"),
            new Sent("POST", "/v2/keys/pwned?value=1", "Content-Type: multipart/form-data; boundary=b\r\n", "--b--"),
            new Sent("DELETE", "/v2/keys/secret", "", ""),
            new Sent("POST", "/v2/members", JSON, "{\"peerURLs\":[\"http://evil.test:1\"]}"),
            new Sent("POST", "/v2/members", TEXT, "{\"peerURLs\":[\"http://evil.test:1\"]}"),
            new Sent("DELETE", "/v2/members/1", "", ""),
            new Sent("PUT", "/v2/auth/users/root", TEXT, "{\"user\":\"root\",\"password\":\"evil\"}"),
            new Sent("PUT", "/v2/auth/roles/evil", JSON, "{\"role\":\"evil\"}"),
            new Sent("PUT", "/v2/auth/enable", "", ""),
            new Sent("POST", "/e3fx/v1/admin/snapshot", TEXT, ""),
            new Sent("POST", "/version", TEXT, "x"));

    private MemberProcesses defaultMember;
    private MemberProcesses permissiveMember;

    /** An HTTP request. Each line of {@code headers} ends with CRLF. */
    private record Sent(String method, String target, String headers, String body) {
        Sent with(String more) {
            return new Sent(method, target, headers + more + "\r\n", body);
        }

        @Override
        public String toString() {
            return method + " " + target;
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        defaultMember = MemberProcesses.start(folder.resolve("defaultMember"), 1);
        permissiveMember = MemberProcesses.start(
                folder.resolve("permissiveMember"),
                1,
                "--cors=http://app.test",
                "--host-whitelist=kv.test",
                "--advertise-client-urls=http://member.test:2379");
        for (MemberProcesses member : List.of(defaultMember, permissiveMember)) {
            Sent secret = new Sent("PUT", "/v2/keys/secret", FORM, "value=s");
            assertThat(response(member, secret, own(member)).status()).isEqualTo(201);
        }
    }

    @AfterAll
    void end() {
        defaultMember.close();
        permissiveMember.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: no-cors|Sec-Fetch-Dest: image",
                "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: navigate|Sec-Fetch-Dest: document",
                "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: no-cors|" + EVIL,
                "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: cors|" + EVIL,
                "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: navigate|Origin: null",
                "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: websocket|Upgrade: websocket|Connection: Upgrade|" + EVIL,
                "Sec-Fetch-Site: same-site|Sec-Fetch-Mode: no-cors|Origin: http://localhost:8080",
            })
    void rejectsCrossSiteRequestsOnAllRoutes(String headers) throws Exception {
        assertAllAreRejected(defaultMember, all(), headers.replace("|", "\r\n"), 403);
        assertAllAreRejected(permissiveMember, all(), headers.replace("|", "\r\n"), 403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                EVIL,
                "Origin: null",
                "Origin: https://evil.test:2379",
                "Origin: http://app.test.evil.test",
                EVIL + "|X-HTTP-Method-Override: GET",
                EVIL + "|Referer: http://localhost/",
                EVIL + "|Access-Control-Request-Method: PUT",
            })
    void originHeaderAloneSufficesToRejectCrossSiteWrites(String headers) throws Exception {
        assertAllAreRejected(defaultMember, WRITES, headers.replace("|", "\r\n"), 403);
        assertAllAreRejected(permissiveMember, WRITES, headers.replace("|", "\r\n"), 403);
    }

    @Test
    void ignoresRequestSmuggledInRejectedBody() throws Exception {
        String smuggled = "PUT /v2/keys/pwned?value=1 HTTP/1.1\r\nHost: localhost\r\n\r\n";
        Sent form = new Sent("POST", "/v2/keys/pwned", TEXT, smuggled + smuggled);
        assertAllAreRejected(defaultMember, List.of(form), "Sec-Fetch-Site: cross-site", 403);
        assertAllAreRejected(defaultMember, List.of(form), EVIL, 403);
    }

    @Test
    void deniesCrossSitePreflight() throws Exception {
        Sent preflightRequest = new Sent("OPTIONS", "/v2/keys/pwned", "", "");
        String spec = EVIL + "\r\nAccess-Control-Request-Method: PUT\r\n";
        assertAllAreRejected(defaultMember, List.of(preflightRequest), spec + "Sec-Fetch-Site: cross-site", 403);
        Response toOthers = response(permissiveMember, preflightRequest.with(EVIL), own(permissiveMember));
        assertThat(toOthers.headers()).doesNotContainKey("access-control-allow-origin");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.test",
                "evil.test:%d",
                "EVIL.test.:%d",
                "localhost.evil.test:%d",
                "127.0.0.1.evil.test:%d",
                "127-0-0-1.evil.test:%d",
                "member.test.evil.test",
                "kv.test.evil.test",
            })
    void rejectsDnsRebindingOnAllRoutes(String host) throws Exception {
        for (MemberProcesses member : List.of(defaultMember, permissiveMember)) {
            String name = host.formatted(port(member));
            String page = "Origin: http://" + name + "\r\nSec-Fetch-Site: same-origin";
            for (Sent sent : all()) {
                assertRejected(member, sent, name, 421);
                assertRejected(member, sent.with(page), name, 421);
            }
            assertNothingIsWritten(member);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1/v2/keys/pwned?value=1, evil.test, 421",
        "http://evil.test/v2/keys/pwned?value=1, evil.test, 421",
        "/v2/keys/pwned?value=1, '127.0.0.1\r\nHost: evil.test', 400",
        "/v2/keys/pwned?value=1, 'evil.test\r\nHost: 127.0.0.1', 400",
        "/v2/keys/pwned?value=1, '127.0.0.1,evil.test', 400",
        "/v2/keys/pwned?value=1, '[::1].evil.test', 400",
        "/v2/keys/pwned?value=1, 'localhost@evil.test', 400",
    })
    void rejectsConflictingHostNames(String target, String host, int status) throws Exception {
        assertRejected(defaultMember, new Sent("PUT", target, "", ""), host, status);
        assertNothingIsWritten(defaultMember);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:%d", "localhost:%d", "[::1]:%d", "LOCALHOST", "myhost:%d"})
    void servesLocalClientsOnAllRoutes(String host) throws Exception {
        for (MemberProcesses member : List.of(defaultMember, permissiveMember)) {
            String name = host.formatted(port(member));
            assertIsServed(member, name, "Accept: */*");
            assertIsServed(member, name, "Sec-Fetch-Site: none");
            assertIsServed(member, name, "Sec-Fetch-Site: same-origin\r\nOrigin: http://" + name);
        }
    }

    @Test
    void servesConfiguredHostsAndOrigins() throws Exception {
        assertIsServed(permissiveMember, "kv.test", "Accept: */*");
        assertIsServed(permissiveMember, "member.test:2379", "Accept: */*");
        assertIsServed(
                permissiveMember, own(permissiveMember), "Sec-Fetch-Site: cross-site\r\nOrigin: http://app.test");
        Sent preflightRequest = new Sent("OPTIONS", "/v2/keys/a", "", "");
        Response preflight =
                response(permissiveMember, preflightRequest.with("Origin: http://app.test"), own(permissiveMember));
        assertThat(preflight.status()).isEqualTo(200);
        assertThat(preflight.headers())
                .containsEntry("access-control-allow-origin", "http://app.test")
                .containsEntry("access-control-allow-methods", "POST, GET, OPTIONS, PUT, DELETE");
        assertRejected(defaultMember, new Sent("GET", "/version", "", ""), "kv.test", 421);
    }

    @Test
    void foreignOriginAloneRejectsOnlyTheReadsOfKeys() throws Exception {
        Response options = response(defaultMember, new Sent("OPTIONS", "/v2/keys", "", ""), own(defaultMember));
        assertThat(options.status()).isEqualTo(200);
        assertThat(options.headers()).containsEntry("access-control-allow-origin", "*");
        for (String method : List.of("GET", "HEAD")) {
            assertRejected(
                    defaultMember, new Sent(method, "/v2/keys/secret", "", "").with(EVIL), own(defaultMember), 403);
        }
        assertIsServed(permissiveMember, own(permissiveMember), "Origin: http://app.test");
        Sent read = new Sent("GET", "/version", "", "");
        assertThat(response(defaultMember, read.with(EVIL), own(defaultMember)).status())
                .isEqualTo(200);
    }

    private static List<Sent> all() {
        List<Sent> all = new ArrayList<>(WRITES);
        READS.forEach(target -> all.add(new Sent("GET", target, "", "")));
        all.add(new Sent("HEAD", "/v2/keys/secret", "", ""));
        all.add(new Sent("GET", "/v2/keys?wait=true&recursive=true&stream=true", "", ""));
        all.add(new Sent("OPTIONS", "/v2/keys/secret", "", ""));
        return all;
    }

    private static void assertAllAreRejected(MemberProcesses member, List<Sent> requests, String headers, int status)
            throws Exception {
        for (Sent sent : requests) {
            assertRejected(member, sent.with(headers), own(member), status);
        }
        assertNothingIsWritten(member);
    }

    /** Asserts that the request is not executed, and that a page could not read the response. */
    private static void assertRejected(MemberProcesses member, Sent sent, String host, int status) throws Exception {
        Response response = response(member, sent, host);
        assertThat(response.status()).as("%s with %s", sent, host).isEqualTo(status);
        assertThat(response.headers().keySet())
                .noneMatch(name -> name.startsWith("access-control-") || name.startsWith("x-etcd"));
        assertThat(response.text()).doesNotContain("secret", "errorCode");
    }

    private static void assertNothingIsWritten(MemberProcesses member) throws Exception {
        String keys = read(member, "/v2/keys?recursive=true");
        assertThat(keys).contains("\"key\":\"/secret\"").doesNotContain("pwned");
        assertThat(read(member, "/v2/members")).doesNotContain("evil").containsOnlyOnce("\"id\"");
        assertThat(read(member, "/v2/auth/users")).doesNotContain("root");
        assertThat(read(member, "/v2/auth/roles")).doesNotContain("evil");
        assertThat(read(member, "/v2/auth/enable")).contains("false");
        assertThat(read(member, "/v2/stats/store")).contains("\"watchers\":0");
    }

    private static String read(MemberProcesses member, String target) throws Exception {
        Response response = response(member, new Sent("GET", target, "", ""), own(member));
        assertThat(response.status()).as(target).isEqualTo(200);
        return response.text();
    }

    private static void assertIsServed(MemberProcesses member, String host, String headers) throws Exception {
        Map<String, Integer> others = new TreeMap<>();
        for (String target : READS) {
            int status = response(member, new Sent("GET", target, headers + "\r\n", ""), host)
                    .status();
            if (status != 200) {
                others.put(target, status);
            }
        }
        assertThat(others).isEmpty();
        Sent put = new Sent("PUT", "/v2/keys/own", FORM + headers + "\r\n", "value=1");
        assertThat(response(member, put, host).status()).isEqualTo(201);
        Sent delete = new Sent("DELETE", "/v2/keys/own", headers + "\r\n", "");
        assertThat(response(member, delete, host).status()).isEqualTo(200);
    }

    private static int port(MemberProcesses member) {
        return member.clientUrls().getFirst().getPort();
    }

    private static String own(MemberProcesses member) {
        return "127.0.0.1:" + port(member);
    }

    /** Sends one request on a new connection and returns its only response. */
    private static Response response(MemberProcesses member, Sent sent, String host) throws Exception {
        String length =
                sent.body().isEmpty() ? "" : "Content-Length: " + sent.body().length() + "\r\n";
        String request = sent.method()
                + " "
                + sent.target()
                + " HTTP/1.1\r\nHost: "
                + host
                + "\r\n"
                + sent.headers()
                + length
                + "\r\n"
                + sent.body();
        URI base = member.clientUrls().getFirst();
        byte[] received = RawConnection.exchange(base, List.of(request.getBytes(ISO_8859_1)), CloseMode.HALF_CLOSED);
        StrictResponses.All all = StrictResponses.read(received, List.of(sent.method()), false);
        assertThat(all.isTruncated()).as("%s is aborted", sent).isFalse();
        assertThat(all.responses()).hasSize(1);
        return all.responses().getFirst();
    }
}
