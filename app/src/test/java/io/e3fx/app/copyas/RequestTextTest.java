package io.e3fx.app.copyas;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.paste.PastedCommand;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.paste.UnsupportedSyntaxException;
import io.e3fx.app.v2.KeyRequests;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.CreateInOrder;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.launcher.cli.eject.Programs;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestTextTest {

    private static final ApiRequests V3 = new ApiRequests(ApiVersion.V3);
    private static final RequestText TEXT =
            new RequestText(Endpoint.parse("http://127.0.0.1:2379")).on(OperatingSystem.LINUX);
    private static final String CTL = "ETCDCTL_API=2 etcdctl --endpoints http://127.0.0.1:2379 ";

    @Test
    void skipsCertificateVerificationIfConnectionDoes() {
        TlsFiles unverified = new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), TlsFiles.Check.OFF);
        RequestText text = new RequestText(Endpoint.parse("https://h:2379"), Optional.of("u"), Optional.of(unverified))
                .on(OperatingSystem.LINUX);
        Request read = V3.read(TreePath.of("/a"));

        assertThat(text.curl(read)).contains("@- -k ", "' -k ");
        assertThat(text.httpie(read)).contains("http -b --verify=no ", "http --verify=no ");
        assertThat(text.etcdctl(read).orElseThrow()).endsWith(" --insecure-skip-tls-verify get /a");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    void loginPreservesSpecialCharactersInUserName() throws Exception {
        String script = new ShellSteps(V3.read(TreePath.of("/a")), Optional.of("r&d/\\n%s"), Optional.empty())
                .gateway("echo", "post", "", "\"");
        String stubs = "stty() { :; }; head() { echo 'p&w'; }; post() { cat >&2; }; ";

        // Not through a quoted substitution, in which macOS's bash 3.2 would expand the script's braces.
        assertThat(outputOf("exec 2>&1; " + stubs + script).strip())
                .isEqualTo("Password of r&d/\\n%s: \n{\"name\":\"r\\u0026d/\\\\n%s\",\"password\":\"p&w\"}");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "uses POSIX paths")
    void callsThisInstallationAndReadsGeneratedPasswordFromItsFile() throws Exception {
        RequestText local = new RequestText(
                TEXT.endpoint(),
                Optional.of("root"),
                Optional.empty(),
                Optional.empty(),
                OperatingSystem.LINUX,
                Optional.of(Path.of("/a b/secrets/root-password")),
                new Programs(Optional.of("/my apps/e3fx")));
        Request read = V3.read(TreePath.of("/a"));
        String etcdctl = local.etcdctl(read).orElseThrow();

        assertThat(etcdctl)
                .startsWith(
                        "ETCDCTL_PASSWORD=\"$(cat '/a b/secrets/root-password')\" ETCDCTL_API=3 '/my apps/e3fx' etcdctl ");
        assertThat(local.curl(read))
                .contains("cat '/a b/secrets/root-password'")
                .doesNotContain("stty");
        assertThat(pasted(etcdctl).values()).startsWith("--endpoints").endsWith("get", "/a");
        assertThat(CurlParser.parse(pasted(local.curl(set("/a", "1"))))).isInstanceOf(CurlParser.Result.Parsed.class);
    }

    private static PastedCommand pasted(String line) throws UnsupportedSyntaxException {
        return PastedScript.parse(line).commands().getFirst();
    }

    @Test
    void leavesSimpleValuesUnquoted() {
        Request request = set("/a/b", "world");
        assertThat(TEXT.curl(request)).isEqualTo("curl -L http://127.0.0.1:2379/v2/keys/a/b -XPUT -d value=world");
        assertThat(TEXT.httpie(request)).isEqualTo("http --form PUT http://127.0.0.1:2379/v2/keys/a/b value=world");
        assertThat(TEXT.etcdctl(request)).contains(CTL + "set /a/b world");
    }

    @Test
    void quotesShellMetacharacters() {
        assertThat(TEXT.curl(set("/it's", "a 'b' &c")))
                .isEqualTo("curl -L http://127.0.0.1:2379/v2/keys/it%27s -XPUT --data-urlencode"
                        + " 'value=a '\\''b'\\'' &c'");
    }

    @Test
    void escapesUnsafeUrlCharacters() {
        assertThat(TEXT.curl(KeyRequests.read(TreePath.of("/a b/\u00e4?"))))
                .isEqualTo("curl -L http://127.0.0.1:2379/v2/keys/a%20b/%C3%A4%3F");
    }

    @Test
    void compareAndSwapUsesPrevIndexAndKeepsRemainingTtl() {
        KeyRow node = new KeyRow(
                TreePath.of("/a"),
                Optional.of(Bytes.of("0")),
                Optional.empty(),
                Optional.of(Duration.ofSeconds(90)),
                7,
                7);
        assertThat(TEXT.curl(KeyRequests.save(node, Bytes.of("1"))))
                .isEqualTo("curl -L 'http://127.0.0.1:2379/v2/keys/a?prevIndex=7' -XPUT -d value=1 -d" + " ttl=90");
        assertThat(TEXT.etcdctl(KeyRequests.save(node, Bytes.of("1"))))
                .contains(CTL + "set --swap-with-index 7 --ttl 90 /a 1");
    }

    @Test
    void returnsEmptyWithoutEtcdctlEquivalent() {
        assertThat(TEXT.etcdctl(KeyRequests.of(new Write.SetTtl(Key.of("/a"), new Ttl.Seconds(5), Guard.PRESENT))))
                .isEmpty();
        assertThat(TEXT.etcdctl(Request.of(Method.GET, "/v2/stats/self"))).isEmpty();
        assertThat(TEXT.etcdctl(set("/a", "x\0y"))).isEmpty();
    }

    @Test
    void everyKindOfRequestHasItsEtcdctlCommand() {
        Request list = KeyRequests.read(TreePath.of("/a")).query("sorted", "true");
        Ttl ten = new Ttl.Seconds(10);
        assertThat(List.of(
                                KeyRequests.read(TreePath.of("/a")),
                                list,
                                list.query("recursive", "true"),
                                KeyRequests.watch(TreePath.of("/a")),
                                KeyRequests.of(Write.create(Key.of("/a"), Bytes.of("-x"), ten)),
                                KeyRequests.of(new CreateInOrder(Key.of("/q"), Bytes.of("x"), Ttl.NONE)),
                                KeyRequests.of(new DirectoryWrite.Create(Key.of("/d"), Ttl.NONE)),
                                KeyRequests.of(new DirectoryWrite.Update(Key.of("/d"), ten)),
                                KeyRequests.of(Write.delete(Key.of("/a"))),
                                KeyRequests.of(new Write.Delete(Key.of("/a"), Guard.modRevision(5))),
                                KeyRequests.of(new DirectoryWrite.Delete(Key.of("/d"))),
                                KeyRequests.of(TreePath.of("/d").deleteAll()))
                        .stream()
                        .map(request -> TEXT.etcdctl(request).orElseThrow())
                        .map(line -> line.substring(CTL.length())))
                .containsExactly(
                        "get /a",
                        "ls --sort /a",
                        "ls --recursive --sort /a",
                        "watch --recursive /a",
                        "mk --ttl 10 -- /a -x",
                        "mk --in-order /q x",
                        "mkdir /d",
                        "updatedir --ttl 10 /d",
                        "rm /a",
                        "rm --with-index 5 /a",
                        "rmdir /d",
                        "rm --recursive /d");
    }

    @Test
    void curlVerifiesTheServerName() {
        var files = new TlsFiles(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                TlsFiles.Check.ON,
                Optional.of("etcd.svc"),
                TlsFiles.Source.LOCAL);
        var named = new RequestText(Endpoint.parse("https://127.0.0.1:12379"), Optional.empty(), Optional.of(files));

        assertThat(named.curl(Request.of(Method.GET, "/version")))
                .contains("https://etcd.svc:12379/version", "--connect-to", "::127.0.0.1:12379");
    }

    @Test
    void includesUserAndTlsFilesButNoPassword() {
        RequestText secured = new RequestText(
                        Endpoint.parse("https://h:2379"),
                        Optional.of("root"),
                        Optional.of(new TlsFiles(
                                Optional.of(Path.of("my ca.pem")),
                                Optional.of(Path.of("c.pem")),
                                Optional.of(Path.of("k.pem")))))
                .on(OperatingSystem.LINUX);
        Request request = KeyRequests.read(TreePath.of("/a"));
        assertThat(secured.curl(request)).endsWith(" -u root --cacert 'my ca.pem' --cert c.pem --key k.pem");
        assertThat(secured.httpie(request))
                .startsWith("http -a root --verify 'my ca.pem' --cert c.pem --cert-key k.pem GET");
        assertThat(secured.etcdctl(request))
                .hasValueSatisfying(line -> assertThat(line)
                        .contains("--username root --ca-file 'my ca.pem' --cert-file c.pem" + " --key-file k.pem get"));
    }

    @Test
    void masksPasswordOfNewUser() {
        Request request = Request.parse(
                "PUT", "/v2/auth/users/u", Optional.of("{\"user\":\"u\",\"password\" : \"se\\\"cret\",\"roles\":[]}"));
        assertThat(TEXT.curl(request)).contains("\"password\" : \"***\",\"roles\"");
        assertThat(TEXT.curl(request) + TEXT.httpie(request)).doesNotContain("cret\"");
    }

    @Test
    void usesRawBodyIfHttpieWouldMisparseValue() {
        for (String value : List.of("=x", "@file", "a\\=b", "x\0y")) {
            assertThat(TEXT.httpie(set("/a", value)))
                    .startsWith("http --raw value=")
                    .endsWith(
                            " PUT http://127.0.0.1:2379/v2/keys/a" + " Content-Type:application/x-www-form-urlencoded");
        }
    }

    @Test
    void formatsV3RequestsForGatewayAndEtcdctl() {
        Request read = V3.read(TreePath.of("/a"));
        assertThat(TEXT.curl(read))
                .isEqualTo("curl -L http://127.0.0.1:2379/v3/kv/range -XPOST -H 'Content-Type:"
                        + " application/json' -d '{\"key\":\"L2E=\"}'");
        assertThat(TEXT.httpie(read))
                .isEqualTo("http --raw '{\"key\":\"L2E=\"}' POST http://127.0.0.1:2379/v3/kv/range");
        Ttl ten = new Ttl.Seconds(10);
        String program = "ETCDCTL_API=3 etcdctl --endpoints http://127.0.0.1:2379 ";
        assertThat(List.of(
                                read,
                                V3.readBelow(TreePath.of("/a")),
                                V3.readBelow(TreePath.ROOT),
                                V3.watchBelow(TreePath.of("/a")),
                                v3(Write.put(Key.of("a"), Bytes.of("it's"), Ttl.NONE)),
                                v3(Write.put(Key.of("/-a"), Bytes.of("-x"), Ttl.NONE)),
                                v3(Write.delete(Key.of("/a"))),
                                v3(new Write.Delete(Key.of("/a"), Guard.modRevision(5))),
                                v3(Write.put(Key.of("/a"), Bytes.parse("\"\\xff\\n\""), Ttl.NONE)))
                        .stream()
                        .map(request -> TEXT.etcdctl(request).orElseThrow())
                        .map(line -> line.replace(program, "")))
                .containsExactly(
                        "get /a",
                        "get --prefix /a/",
                        "get --prefix ''",
                        "watch --prefix /a/",
                        "put a 'it'\\''s'",
                        "put -- /-a -x",
                        "del /a",
                        "printf '%s\\n' 'mod(\"/a\") = \"5\"' '' 'del -- \"/a\"' '' 'get"
                                + " --keys-only -- \"/a\"' '' | txn",
                        "printf '%s\\n' '' 'put -- \"/a\" \"\\xff\\n\"' '' '' | txn");
        assertThat(TEXT.etcdctl(v3(Write.put(Key.of("/a"), Bytes.of("1"), ten))))
                .contains("LEASE=$(%slease grant 10 | cut -d' ' -f2); %sput --lease=\"$LEASE\" /a 1"
                        .formatted(program, program));
        assertThat(V3.of(new DirectoryWrite.Create(Key.of("/d"), ten))).isEmpty();
    }

    @Test
    void formatsMaintenanceCommands() {
        assertThat(List.of(
                                post("/v3/kv/compaction", "{\"revision\":\"7\"}"),
                                post("/v3/maintenance/defragment", "{}"),
                                post("/v3/maintenance/snapshot", "{}"),
                                post("/v3/maintenance/transfer-leadership", "{\"targetID\":\"255\"}"))
                        .stream()
                        .map(request -> TEXT.etcdctl(request).orElseThrow())
                        .map(line -> line.substring(line.indexOf("2379 ") + 5)))
                .containsExactly("compaction 7", "defrag", "snapshot save snapshot.db", "move-leader ff");
    }

    @Test
    void formatsUserAndRoleCommandsWithoutPassword() {
        assertThat(List.of(
                                post("/v3/auth/user/add", "{\"name\":\"ann\",\"password\":\"secret\"}"),
                                post("/v3/auth/user/grant", "{\"user\":\"ann\",\"role\":\"r\"}"),
                                post(
                                        "/v3/auth/role/grant",
                                        "{\"name\":\"r\",\"perm\":{\"key\":\"L2Ev\",\"range_end\":\"L2Ew\"}}"),
                                put("/v2/auth/users/ann", "{\"password\":\"secret\",\"roles\":null}"),
                                put("/v2/auth/users/ann", "{\"password\":\"secret\",\"roles\":[]}"),
                                put("/v2/auth/users/ann", "{\"grant\":[\"r\"]}"),
                                put("/v2/auth/roles/r", "{\"revoke\":{\"kv\":{\"read\":[\"/a/*\"],\"write\":null}}}"))
                        .stream()
                        .map(request -> TEXT.etcdctl(request).orElseThrow())
                        .map(line -> line.substring(line.indexOf("2379 ") + 5)))
                .containsExactly(
                        "user add ann",
                        "user grant-role ann r",
                        "role grant-permission --prefix r READ /a/",
                        "user add ann",
                        "user passwd ann",
                        "user grant --roles r ann",
                        "role revoke --path '/a/*' --read r");
    }

    private static Request put(String path, String body) {
        return Request.parse("PUT", path, Optional.of(body));
    }

    private static Request post(String path, String body) {
        return Request.parse("POST", path, Optional.of(body));
    }

    private static Request v3(Write write) {
        return V3.of(write).orElseThrow();
    }

    /** A shell must split the command into exactly the original arguments, whatever they contain. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "it's",
                "$(id)`id`$HOME",
                "\"\\\"",
                "a\nb\tc",
                "; rm -rf /",
                "--help",
                "~root",
                "*?[a]",
                "!!",
                "#no",
                "\u00fc\ud83d\ude00\u202e",
                "\\",
                ""
            })
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    void quotesArbitraryValuesSafely(String value) throws Exception {
        Request request = set("/k", value);
        assertThat(words(TEXT.etcdctl(request).orElseThrow().substring("ETCDCTL_API=2 ".length())))
                .endsWith("/k", value);
        assertThat(words(TEXT.curl(request)))
                .anySatisfy(word -> assertThat(word).isEqualTo("value=" + value));
        assertThat(words(TEXT.httpie(request))).isNotEmpty();
    }

    private static Request set(String key, String value) {
        return KeyRequests.of(Write.put(TreePath.of(key).key(), Bytes.of(value), Ttl.NONE));
    }

    private static List<String> words(String line) throws IOException, InterruptedException {
        List<String> words =
                new ArrayList<>(List.of(outputOf("printf '%s\\0' " + line).split("\0", -1)));
        words.removeLast();
        return words;
    }

    private static String outputOf(String script) throws IOException, InterruptedException {
        Process sh = new ProcessBuilder("sh", "-c", script)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String out = new String(sh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(sh.waitFor()).isZero();
        return out;
    }
}
