package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code --config-file}. The files in these tests were also tried with etcd 3.4.23; the Javadoc of the package lists where it
 * behaves differently.
 */
class ConfigFileTest {
    @TempDir
    private Path folder;

    @Test
    void keysSetCorrespondingFlags() throws Exception {
        var byFile = run("""
                        # a comment
                        name: 'x'
                        data-dir: /d
                        snapshot-count: 10000
                        listen-client-urls: http://127.0.0.1:1,http://127.0.0.1:2
                        advertise-client-urls: "http://h:1"
                        initial-cluster: x=http://localhost:2380
                        strict-reconfig-check: false
                        enable-v2: yes
                        cors: 'http://a.example'
                        client-transport-security:
                          cert-file:
                          client-cert-auth: false
                        """);
        var byFlags = run(
                "",
                Map.of(),
                "--name=x",
                "--data-dir=/d",
                "--snapshot-count=10000",
                "--listen-client-urls=http://127.0.0.1:1,http://127.0.0.1:2",
                "--advertise-client-urls=http://h:1",
                "--initial-cluster=x=http://localhost:2380",
                "--strict-reconfig-check=false",
                "--enable-v2",
                "--cors=http://a.example");

        assertThat(byFile).isEqualTo(byFlags);
    }

    @Test
    void acceptsEtcdSampleFile() throws Exception {
        String sample = // etcd's sample file, without its comments
                """
                name: 'default'
                data-dir:
                wal-dir:
                snapshot-count: 10000
                heartbeat-interval: 100
                election-timeout: 1000
                quota-backend-bytes: 0
                listen-peer-urls: http://localhost:2380
                listen-client-urls: http://localhost:2379
                max-snapshots: 5
                max-wals: 5
                cors:
                initial-advertise-peer-urls: http://localhost:2380
                advertise-client-urls: http://localhost:2379
                discovery:
                discovery-fallback: 'proxy'
                discovery-proxy:
                discovery-srv:
                initial-cluster:
                initial-cluster-token: 'etcd-cluster'
                initial-cluster-state: 'new'
                strict-reconfig-check: false
                enable-v2: true
                enable-pprof: true
                proxy: 'off'
                proxy-failure-wait: 5000
                proxy-refresh-interval: 30000
                proxy-dial-timeout: 1000
                proxy-write-timeout: 5000
                proxy-read-timeout: 0
                client-transport-security:
                  cert-file:
                  key-file:
                  client-cert-auth: false
                  trusted-ca-file:
                  auto-tls: false
                peer-transport-security:
                  cert-file:
                  key-file:
                  client-cert-auth: false
                  trusted-ca-file:
                  auto-tls: false
                debug: false
                logger: zap
                log-outputs: [stderr]
                force-new-cluster: false
                auto-compaction-mode: periodic
                auto-compaction-retention: "1"
                """;

        assertThat(run(sample).config())
                .isEqualTo(run(
                                "",
                                Map.of(),
                                "--snapshot-count=10000",
                                "--strict-reconfig-check=false",
                                "--enable-v2",
                                "--auto-compaction-retention=1")
                        .config());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // From the sample file of etcd 3.0.
                """
                peer-transport-security:
                  ca-file:
                  peer-cert-file:
                  peer-key-file:
                  peer-client-cert-auth: false
                  peer-trusted-ca-file:
                """,
                // From the sample file of etcd 3.3.
                """
                client-transport-security: {ca-file: , client-cert-auth: false}
                log-output: default
                """,
                // From the sample file of etcd 3.5.
                """
                peer-transport-security: {allowed-cn: , allowed-hostname: }
                self-signed-cert-validity: 1
                """,
                // From the sample file of etcd 3.6.
                """
                tls-min-version: 'TLS1.2'
                tls-max-version: 'TLS1.3'
                """,
                "socket-options: {reuse-port: true}"
            })
    void acceptsKeysFromSampleFilesOfOtherEtcdVersions(String lines) throws Exception {
        assertThat(run(lines).config()).isEqualTo(run("", Map.of()).config());
    }

    @Test
    void keyFromOtherEtcdVersionIsRejectedUnlessSafeToIgnore() throws Exception {
        assertThat(run("memory-mlock: true").warnings())
                .containsExactly(
                        "--memory-mlock has no effect: it configures an etcd feature that this member does not have.");
        assertThat(rejected("discovery-endpoints: x").line()).contains("--discovery-endpoints cannot be used");
    }

    @Test
    void allowedPeerNameMayBeList() throws Exception {
        assertThat(run(peerTls("[a]")).config()).isEqualTo(run(peerTls("a")).config());
        assertThat(run(peerTls("[a, b]")).config())
                .isEqualTo(run(peerTls("'a,b'")).config());
    }

    private static String peerTls(String allowed) {
        return "peer-transport-security: {allowed-cn: " + allowed + "}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "---\n", "# nothing\n", "{}", "~\n", "name:\n", "\ufeff{}"})
    void fileWithoutSettingsMeansTheDefaults(String text) throws Exception {
        assertThat(run(text)).isEqualTo(run("", Map.of()));
    }

    @Test
    void readsValuesVerbatim() throws Exception {
        assertThat(run("name: 010").config().name()).isEqualTo("010");
        assertThat(run("name: 1.50").config().name()).isEqualTo("1.50");
        assertThat(run("name: true").config().name()).isEqualTo("true");
        assertThat(run("name: !!binary aGVsbG8=").config().name()).isEqualTo("aGVsbG8=");
        assertThat(run("heartbeat-interval: '50'").config().cluster().heartbeatInterval())
                .hasMillis(50);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "F", "n", "No", "OFF", "'off'"})
    void acceptsYamlBooleanSpellings(String word) throws Exception {
        assertThat(run("enable-v2: " + word).config().access().v2Api()).isEqualTo(NodeConfig.V2Api.OFF);
    }

    @Test
    void acceptsSequencesAndCommaSeparatedLists() throws Exception {
        var urls = List.of("http://127.0.0.1:1", "http://127.0.0.1:2");
        for (String written : List.of("[%s, %s]", "'%s,%s'", "\n- %s\n- %s\n")) {
            var text = "listen-peer-urls: " + written.formatted(urls.toArray());
            assertThat(run(text).config().urls().listenPeer())
                    .extracting(NodeUrl::text)
                    .containsExactlyElementsOf(urls);
        }
    }

    @Test
    void durationIsANumberOfNanosecondsOrHasUnits() throws Exception {
        assertThat(run("grpc-keepalive-interval: 3600000000000")
                        .config()
                        .access()
                        .grpc()
                        .keepaliveInterval())
                .hasHours(1);
        assertThat(run("grpc-keepalive-interval: 3h").config().access().grpc().keepaliveInterval())
                .hasHours(3);
    }

    @Test
    void resolvesAliases() throws Exception {
        assertThat(run("""
                                        listen-peer-urls: https://localhost:1
                                        client-transport-security: &tls
                                          auto-tls: true
                                        peer-transport-security: *tls
                                        """).config().access().selfSigned()).hasSize(1);
    }

    @Test
    void supportsMergeKeys() throws Exception {
        assertThat(run("<<: {name: x}").config().name()).isEqualTo("x");
        assertThat(run("<<: {name: x}\nname: y").config().name()).isEqualTo("y");
    }

    @Test
    void advertisesDefaultClientUrlsIfUnset() throws Exception {
        var run = run("listen-client-urls: http://127.0.0.1:1");

        assertThat(run.config().urls().advertiseClient())
                .extracting(NodeUrl::text)
                .containsExactly("http://localhost:2379");
        assertThat(run.warnings())
                .containsExactly(
                        file() + " has no advertise-client-urls: advertising http://localhost:2379 to clients.");
    }

    @Test
    void ignoresFlagsAndEnvironmentWithOneWarningIfConfigFileIsGiven() throws Exception {
        var run = run(
                "name: x",
                Map.of("ETCD_DATA_DIR", "/d", "ETCD_NAME", "y", "ETCD_NAM", "z", "HOME", "/"),
                "--name=y",
                "--max-wals=8",
                "--auto-tls",
                "--config-file",
                file().toString());

        assertThat(run.config()).isEqualTo(run("", Map.of(), "--name=x").config());
        assertThat(run.warnings())
                .containsExactly("All settings come from "
                        + file()
                        + "; ignoring --name, --max-wals, --auto-tls, ETCD_DATA_DIR, ETCD_NAME.");
    }

    @Test
    void configFileFlagOverridesEnvironmentVariable() throws Exception {
        write("name: x");
        var variables = Map.of("ETCD_CONFIG_FILE", file().toString());

        assertThat(((Invocation.Run) Invocation.of(List.of(), variables))
                        .config()
                        .name())
                .isEqualTo("x");
        var byFlag = catchThrowableOfType(
                ConfigException.class, () -> Invocation.of(List.of("--config-file=/nosuch"), variables));
        assertThat(byFlag.line()).contains("open " + Path.of("/nosuch") + ": no such file or directory");
    }

    @Test
    void rejectsUnparsableFlagsEvenWithConfigFile() throws Exception {
        write("name: x");

        assertThat(catchThrowableOfType(
                                ConfigException.class,
                                () -> Invocation.of(List.of("--config-file=" + file(), "--nosuch"), Map.of()))
                        .exitStatus())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "nam: x | line 1: unknown key \"nam\" (did you mean name?).",
                "name: x~Name: y | line 2: unknown key \"Name\" (did you mean name?).",
                "client-transport: {} | line 1: unknown key \"client-transport\" (did you mean client-transport-security?).",
                "version: true | line 1: unknown key \"version\".",
                "config-file: x | line 1: unknown key \"config-file\".",
                "1: x | line 1: unknown key \"1\".",
                "[a]: x | line 1: a key must be a single value.",
                "cert-file: x | line 1: cert-file belongs under client-transport-security, as cert-file.",
                "peer-key-file: x | line 1: peer-key-file belongs under peer-transport-security, as key-file.",
                "client-transport-security: {allowed-cn: x} | line 1: unknown key \"allowed-cn\".",
                "client-transport-security: x | line 1: client-transport-security must have the form 'key: value'.",
                "- a | line 1: the file must have the form 'key: value'.",
                "abc | line 1: the file must have the form 'key: value'.",
                "name: x~~name: x | line 3: name is specified twice.",
                "name: [a] | line 1: name must be a single value.",
                "name: {a: b} | line 1: name must be a single value.",
                "cors: [[a]] | line 1: an entry of cors must be a single value.",
                "heartbeat-interval: abc | line 1: invalid value \"abc\" for heartbeat-interval: parse error.",
                "heartbeat-interval: -1 | line 1: invalid value \"-1\" for heartbeat-interval: parse error.",
                "heartbeat-interval: 0x10 | line 1: invalid value \"0x10\" for heartbeat-interval: parse error.",
                "enable-v2: maybe | line 1: invalid value \"maybe\" for enable-v2: parse error.",
                "initial-cluster-state: foo | line 1: invalid value \"foo\" for initial-cluster-state: invalid value.",
                "listen-peer-urls: foo | line 1: invalid value \"foo\" for listen-peer-urls: URL scheme must be http, https, unix, or unixs: foo.",
                "a: b: c | line 1: mapping values are not allowed here.",
                "name: 'x | line 1: found unexpected end of stream.",
                "name: *x | line 1: found undefined alias x.",
                "name: x~---~name: y | more than one document."
            })
    void reportsErrorsWithLineNumber(String text, String reason) throws Exception {
        var rejected = rejected(text.replace('~', '\n'));

        assertThat(rejected.line())
                .isEqualTo("error verifying flags, " + file() + ": " + reason + " See 'e3fx node --help'.");
        assertThat(rejected.exitStatus()).isEqualTo(1);
    }

    @Test
    void rejectsInvalidSettingsAsTheCommandLineDoes() throws Exception {
        assertThat(rejected("heartbeat-interval: 0").line())
                .isEqualTo(
                        "error verifying flags, --heartbeat-interval must be >0 (set to 0ms). See 'e3fx node --help'.");
        assertThat(rejected("proxy: 'on'").line()).contains("--proxy cannot be used");
    }

    @Test
    void reportsUnreadableFile() {
        Path missing = folder.resolve("missing.yml");
        assertThat(rejectedFile(missing).line()).contains("flags, open " + missing + ": no such file or directory.");
        assertThat(rejectedFile(folder).line()).contains("flags, read " + folder + ": is a directory.");
    }

    @Test
    void enforcesFileSizeLimit() throws Exception {
        String comment = "#".repeat(YamlNodes.MAX_BYTES);

        assertThat(run(comment)).isEqualTo(run("", Map.of()));
        assertThat(rejected(comment + "#").line()).contains(": more than 262144 bytes.");
    }

    @Test
    void rejectsInvalidUtf8() throws Exception {
        Files.write(file(), new byte[] {'n', 'a', 'm', 'e', ':', ' ', (byte) 0x80});
        assertThat(rejectedFile(file()).line()).contains(file() + ": not valid UTF-8.");

        assertThat(rejected("\u0000\u0001\u0002").line())
                .contains(file() + ": special characters are not allowed.")
                .doesNotContainPattern("[\\x00-\\x1f]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "{a: ", "- ", "? "})
    void limitsNestingDepth(String bracket) throws Exception {
        assertThat(rejected(bracket.repeat(1000)).line()).contains("nested deeper than 16 levels");
    }

    @Test
    void rejectsNestedAliases() throws Exception {
        var text = new StringBuilder("a0: &a0 [x,x,x,x,x,x,x,x,x]\n");
        for (int i = 1; i < 10; i++) {
            String before = "*a" + (i - 1);
            text.append("a%d: &a%d [%s]\n".formatted(i, i, (before + " ,").repeat(9)));
        }

        assertThat(rejected(text.toString()).line())
                .contains("Number of aliases for non-scalar nodes exceeds the specified max=50");
        assertThat(rejected("cors: &x [*x]").line()).contains("an entry of cors must be a single value");
    }

    private Path file() {
        return folder.resolve("etcd.yml");
    }

    private void write(String text) throws IOException {
        Files.write(file(), text.getBytes(StandardCharsets.UTF_8));
    }

    private Invocation.Run run(String text) throws ConfigException, IOException {
        return run(text, Map.of(), "--config-file=" + file());
    }

    private Invocation.Run run(String text, Map<String, String> variables, String... words)
            throws ConfigException, IOException {
        write(text);
        return (Invocation.Run) Invocation.of(List.of(words), variables);
    }

    private ConfigException rejected(String text) throws IOException {
        write(text);
        return rejectedFile(file());
    }

    private static ConfigException rejectedFile(Path file) {
        return catchThrowableOfType(
                ConfigException.class, () -> Invocation.of(List.of("--config-file=" + file), Map.of()));
    }
}
