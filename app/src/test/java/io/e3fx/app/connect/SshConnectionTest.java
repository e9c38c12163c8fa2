package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.copyas.CurlParser;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.formats.InvalidFileException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SshConnectionTest {

    private final Tunnels tunnels = new Tunnels(List.of("/nonexistent/ssh"), _ -> Optional.empty());

    @ParameterizedTest
    @ValueSource(strings = {"bastion", "me@10.0.0.1:2222", "me@corp.example@my_host", "[::1]:22"})
    void storesSshHostWithConnection(String host) throws Exception {
        Connection connection = Connection.of(form("")).with(form(host).access(tunnels));

        assertThat(ConnectionsJson.parse(ConnectionsJson.render(List.of(connection)))
                        .getFirst()
                        .form()
                        .ssh())
                .isEqualTo(host);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-V", "me@-V", "-l@h", "h -v", "h;x", "$x@h", "`x`", "h\nx", "%d", "h:0", "h:65536", "ssh://h"})
    void rejectsSshHostContainingOptionsOrShellSyntax(String host) {
        assertThat(SshHost.isValid(host)).isFalse();
        assertThatThrownBy(() -> form(host).access(tunnels)).isInstanceOf(ConnectForm.InvalidFieldException.class);
        assertThatThrownBy(() -> ConnectionsJson.parse(ConnectionsJson.render(List.of(Connection.of(form(host))))))
                .isInstanceOf(InvalidFileException.class);
    }

    @Test
    void storesKeyFileWithoutChangingWhichClusterIsMeant(@TempDir Path folder) throws Exception {
        Path key = folder.resolve("key");
        ConnectForm form = ConnectionsJson.connection(
                        ConnectionsJson.json(Connection.of(form("a"))).with("sshKey", key.toString()))
                .form();
        assertThatThrownBy(() -> form.access(tunnels))
                .isInstanceOfSatisfying(
                        ConnectForm.InvalidFieldException.class,
                        e -> assertThat(e.field()).isEqualTo(ConnectForm.Field.SSH_KEY));

        Files.createFile(key);
        ConnectionSettings access = form.access(tunnels);
        String exported = ConnectionsJson.render(
                List.of(Connection.of(form("")).with(access).withoutPasswords()));
        assertThat(ConnectionsJson.parse(exported).getFirst().form().text(FormText.SSH_KEY))
                .isEqualTo(key.toString());
        assertThat(access.storageKeys()).isEqualTo(form("a").storageKeys());
    }

    @Test
    void distinguishesSameAddressOnDifferentSshHosts() throws Exception {
        List<ConnectionSettings> all = List.of(
                form("").access(tunnels), form("a").access(tunnels), form("b").access(tunnels));

        assertThat(all).extracting(ConnectionSettings::identity).doesNotHaveDuplicates();
        assertThat(all).extracting(ConnectionSettings::storageKeys).doesNotHaveDuplicates();
        assertThat(all).extracting(ConnectionSettings::title).doesNotHaveDuplicates();
        assertThat(all.getFirst().storageKeys()).containsExactly(new Address("http://127.0.0.1:2379"));
    }

    @Test
    void copiedCommandsSayWhereToRunThem() throws Exception {
        ConnectionSettings access = form("me@bastion").access(tunnels);
        RequestText text = RequestText.to(access, access.endpoints().getFirst());
        Request request = Request.of(Method.GET, "/v2/keys/a");

        for (RequestText.Program program : RequestText.Program.values()) {
            assertThat(text.line(program, request).orElseThrow()).startsWith("# Run on the SSH host me@bastion\n");
        }
        assertThat(CurlParser.parse(
                        PastedScript.parse(text.curl(request)).commands().getFirst()))
                .isInstanceOf(CurlParser.Result.Parsed.class);
    }

    @Test
    void reportsMissingSshExecutable() throws Exception {
        Texts texts = Texts.load();
        ConnectionCheck check = new ConnectionCheck(form("bastion").access(tunnels), InstantSource.system(), _ -> {});

        assertThat(new FindingText(texts, new FailureMessages(texts))
                        .describe(check.run().failure().orElseThrow()))
                .contains("bastion", "Install the OpenSSH client");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'command':'kubectl port-forward a 2379'", "'ssh':'a','tlsFiles':'sudo'"})
    void rejectsSavedConnectionWhoseTunnelWasDroppedByOlderRelease(String fields) throws Exception {
        Connection connection = stored(fields + ",'metrics':'h:2381'");
        assertThat(ConnectionsJson.parse(ConnectionsJson.render(List.of(connection))))
                .containsExactly(connection);

        JsonObject rewritten = JsonObject.EMPTY.with(
                "addresses", ConnectionsJson.json(connection).text("addresses"));
        assertThatThrownBy(() -> ConnectionsJson.connection(rewritten).form().access(tunnels))
                .hasMessageContaining("needs-tunnel");
    }

    @Test
    void reopenedConnectionKeepsTunnelCommandAndMetricsUrl() throws Exception {
        ConnectionSettings access = stored("'command':'A=b kubectl a','metrics':'h:2381/metrics'")
                .form()
                .access(tunnels);
        ConnectForm reopened = Connection.of(form("")).with(access).form();

        assertThat(reopened.command()).isEqualTo("A=b kubectl a");
        assertThat(reopened.text(FormText.METRICS)).isEqualTo("http://h:2381");
        assertThat(access.title()).contains("(kubectl ");
        assertThat(access.identity())
                .isNotEqualTo(stored("'command':'A=b kubectl b'")
                        .form()
                        .access(tunnels)
                        .identity());
    }

    @ParameterizedTest
    @ValueSource(strings = {"'command':'a &'", "'command':'a | b'", "'command':'a','ssh':'b'", "'metrics':'ftp://h'"})
    void rejectsInvalidCommandOrMetricsUrl(String fields) {
        assertThatThrownBy(() -> stored(fields).form().access(tunnels))
                .isInstanceOf(ConnectForm.InvalidFieldException.class);
    }

    @Test
    void rejectsImportedCommandWithInvisibleCharacters() {
        assertThatThrownBy(() -> stored("'command':'a\\nb'")).isInstanceOf(InvalidFileException.class);
    }

    static Connection stored(String fields) throws InvalidFileException {
        String file = "{'connections':[{'addresses':'127.0.0.1:2379'," + fields + "}]}";
        return ConnectionsJson.parse(file.replace('\'', '"')).getFirst();
    }

    static ConnectForm form(String ssh) {
        return ConnectForm.of("127.0.0.1:2379", '/').with(FormText.SSH, ssh);
    }
}
