package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.UserFiles;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionsTest {

    private static final Connection A = connection("a", "http://a:1");
    private static final Connection B = connection("b", "http://b:1");

    @Test
    void renamedConnectionKeepsItsPosition() {
        Connection renamed = A.named("c");
        assertThat(Connections.with(List.of(A, B), Optional.of("a"), renamed)).containsExactly(renamed, B);
    }

    @Test
    void keepsNamesUnique() {
        Connection other = connection("b", "http://other:1");
        assertThat(Connections.with(List.of(A, B), Optional.of("a"), other)).containsExactly(other.named("b 2"), B);
        assertThat(Connections.with(List.of(B), Optional.empty(), other)).containsExactly(B, other.named("b 2"));
        assertThat(Connections.with(List.of(A, B), Optional.of("b"), other)).containsExactly(A, other);
        assertThat(Connections.with(List.of(A, B), Optional.empty(), B)).containsExactly(A, B);
        assertThat(Connections.with(List.of(A), Optional.empty(), B)).containsExactly(A, B);
    }

    @Test
    void importNeverReplacesExistingConnection() {
        Connection other = connection("a", "http://other:1");
        assertThat(Connections.join(List.of(A, B), List.of(B, other))).containsExactly(A, B, other.named("a 2"));
        assertThat(Connections.join(List.of(A, other.named("a 2")), List.of(other)))
                .hasSize(2);
    }

    @Test
    void exportFileRoundTrips() throws Exception {
        assertThat(ConnectionsJson.parse(ConnectionsJson.render(List.of(A, B)))).containsExactly(A, B);
        assertThat(ConnectionsJson.parse(ConnectionsJson.render(List.of()))).isEmpty();
        List<Connection> unfinished = List.of(connection("no address yet", ""));
        assertThat(ConnectionsJson.parse(ConnectionsJson.render(unfinished))).isEqualTo(unfinished);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void acceptsByteOrderMarkAndCrlf(String charset) throws Exception {
        String text = """
                \uFEFF{"connections":[\r
                 {"name":"Main shop","group":"Shop","kind":"production","addresses":"http://127.0.0.1:2379","readOnly":true}\r
                ]}\r
                """;
        assertThat(ConnectionsJson.parse(UserFiles.text(text.getBytes(charset))))
                .singleElement()
                .satisfies(shop -> {
                    assertThat(shop.name()).isEqualTo("Main shop");
                    assertThat(shop.form().cautions()).containsOnly(WriteCaution.PRODUCTION, WriteCaution.READ_ONLY);
                });
    }

    @Test
    void rejectsInvalidValuesAndListsAllowedOnes() {
        assertRejected(
                """
                {"connections":[{"name":"p","kind":"prod","readOnly":"true","addresses":["http://127.0.0.1:1"]}]}
                """,
                Fault.INVALID_FIELDS,
                "p",
                "kind: \"other\" | \"development\" | \"test\" | \"production\"; readOnly: true | false; addresses: \"\u2026\"");
    }

    @Test
    void rejectsMisspelledField() {
        assertRejected("{\"connections\":[{},{\"readonly\":true}]}", Fault.UNKNOWN_FIELDS, "#2", "readonly");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "{\"connections\":{}}", "{\"connections\":[\"http://a:1\"]}"})
    void rejectsUnrelatedJson(String text) {
        assertRejected(text, Fault.NO_CONNECTIONS);
    }

    @Test
    void reportsLineOfSyntaxError() {
        assertRejected("{\"connections\":[\n{},\n]}", Fault.SYNTAX, 3);
    }

    @Test
    void unknownValueInSettingsFallsBackToSafestChoice() throws Exception {
        ConnectForm form = ConnectionsJson.connection(
                        JsonObject.parse("{\"kind\":\"prod\",\"readOnly\":\"true\",\"check\":\"no\"}"))
                .form();
        assertThat(form.cautions()).containsOnly(WriteCaution.PRODUCTION, WriteCaution.READ_ONLY);
        assertThat(form.check()).isEqualTo(TlsFiles.Check.ON);
        assertThat(ConnectionsJson.connection(JsonObject.EMPTY).form().cautions())
                .isEmpty();
    }

    /**
     * Asserts that parsing the text fails with the given fault, and that the exception's arguments start with
     * {@code facts}.
     */
    private static void assertRejected(String text, Fault fault, Object... facts) {
        assertThatThrownBy(() -> ConnectionsJson.parse(text))
                .isInstanceOfSatisfying(InvalidFileException.class, invalidFile -> {
                    assertThat(invalidFile.fault()).isEqualTo(fault);
                    assertThat(Arrays.copyOf(invalidFile.arguments(), facts.length))
                            .isEqualTo(facts);
                });
    }

    private static Connection connection(String name, String address) {
        return Connection.of(ConnectForm.of(address, '/')).named(name);
    }

    @Test
    void mergesV2AndV3TabsOfSameClusterAndUser() throws Exception {
        List<Connection> stored = ConnectionsJson.parse("""
                {"connections":[
                  {"name":"Orders","kind":"production","colour":"red","api":"v2","addresses":"http://a:1"},
                  {"api":"v2","addresses":"http://a:1","user":"ann"},
                  {"api":"v3","addresses":"http://a:1","separator":":"},
                  {"api":"v3","addresses":"http://b:1"}]}
                """);

        assertThat(Connections.oneTabPerCluster(stored).stream().map(ConnectionsJson::json))
                .containsExactlyElementsOf(ConnectionsJson.parse("""
                        {"connections":[
                          {"api":"v2","addresses":"http://a:1","user":"ann"},
                          {"name":"Orders","kind":"production","colour":"red","api":"v3","addresses":"http://a:1","separator":":"},
                          {"api":"v3","addresses":"http://b:1"}]}
                        """).stream()
                        .map(ConnectionsJson::json)
                        .toList());
    }
}
