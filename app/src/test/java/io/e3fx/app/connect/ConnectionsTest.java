package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionsTest {

    private static final Connection A = connection("a", "http://a:1");
    private static final Connection B = connection("b", "http://b:1");

    @Test
    void aConnectionThatWasRenamedStaysAtItsPlace() {
        Connection renamed = A.named("c");
        assertThat(Connections.with(List.of(A, B), Optional.of("a"), renamed)).containsExactly(renamed, B);
    }

    @Test
    void thereIsOneConnectionOfEachName() {
        Connection other = connection("b", "http://other:1");
        assertThat(Connections.with(List.of(A, B), Optional.of("a"), other)).containsExactly(other);
        assertThat(Connections.with(List.of(A), Optional.empty(), B)).containsExactly(A, B);
    }

    @Test
    void whatIsTakenOverPutsNothingInThePlaceOfAnother() {
        Connection other = connection("a", "http://other:1");
        assertThat(Connections.join(List.of(A, B), List.of(B, other))).containsExactly(A, B, other.named("a 2"));
    }

    @Test
    void aFileIsReadAsItWasWritten() throws IOException {
        assertThat(ConnectionsJson.parse(ConnectionsJson.render(List.of(A, B)))).containsExactly(A, B);
        assertThat(ConnectionsJson.parse(ConnectionsJson.render(List.of()))).isEmpty();
        assertThatThrownBy(() -> ConnectionsJson.parse("{}")).isInstanceOf(IOException.class);
    }

    private static Connection connection(String name, String address) {
        return Connection.of(ConnectForm.of(address)).named(name);
    }

    @Test
    void theV2AndV3TabsOfOneClusterAndUserAreMerged() throws IOException {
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
