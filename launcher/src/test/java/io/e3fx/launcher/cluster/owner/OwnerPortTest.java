package io.e3fx.launcher.cluster.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class OwnerPortTest {

    @TempDir
    private Path folder;

    private final List<ClusterCommand> executed = new CopyOnWriteArrayList<>();
    private ClusterFiles files;
    private OwnerPort port;

    @BeforeEach
    void openPort() throws Exception {
        files = new ClusterFiles(folder);
        port = new OwnerPort(
                files.commandPortFile(), this::execute, (_, word) -> word.equals("leader") ? "etcd3" : word);
        port.open();
    }

    @AfterEach
    void closePort() {
        port.close();
    }

    private String execute(ClusterCommand command) throws ClusterException {
        executed.add(command);
        if (command.equals(new ClusterCommand.Kill("nobody"))) {
            throw new ClusterException("there is no\nnobody");
        }
        return "done: " + CommandCodec.format(command);
    }

    static List<ClusterCommand> commands() {
        return List.of(
                new ClusterCommand.Start(List.of("etcd1")),
                new ClusterCommand.Start(List.of("etcd1", "etcd2", "etcd3")),
                new ClusterCommand.Stop("etcd1"),
                new ClusterCommand.Kill("etcd2"),
                new ClusterCommand.Pause("etcd3"),
                new ClusterCommand.Resume("etcd3"),
                new ClusterCommand.Isolate("etcd1", Duration.ofSeconds(90)),
                new ClusterCommand.Inject(
                        Optional.of("etcd1"),
                        new ClientFault(ClientFault.Kind.DELAY, "/a b+%\n", Duration.ofSeconds(1), ""),
                        Duration.ofHours(1)),
                new ClusterCommand.Slow("etcd1", Duration.ofMillis(1500), Duration.ofHours(1)),
                new ClusterCommand.Heal(Optional.of("etcd1")),
                new ClusterCommand.Heal(Optional.empty()),
                new ClusterCommand.Add(Optional.empty(), false),
                new ClusterCommand.Add(Optional.of("spare"), true),
                new ClusterCommand.Promote("spare"),
                new ClusterCommand.Remove("etcd1"),
                new ClusterCommand.Wipe("etcd2"),
                new ClusterCommand.StartAfter("etcd1", Duration.ofSeconds(2)),
                new ClusterCommand.Lead("etcd1"),
                new ClusterCommand.Reset(),
                new ClusterCommand.Down());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void deliversEveryCommandAndReturnsResponse(ClusterCommand command) throws Exception {
        OwnerLink link = OwnerLink.find(files).orElseThrow();

        assertThat(link.send(command)).contains("done: " + CommandCodec.format(command));
        assertThat(executed).containsExactly(command);
    }

    @Test
    void reportsFailureInOneLine() {
        OwnerLink link = OwnerLink.find(files).orElseThrow();

        assertThatThrownBy(() -> link.send(new ClusterCommand.Kill("nobody")))
                .isInstanceOf(ClusterException.class)
                .hasMessage("there is no nobody");
    }

    @Test
    void rejectsRequestWithWrongSecret() throws Exception {
        OwnerLink link = OwnerLink.find(files).orElseThrow();
        OwnerLink guess = new OwnerLink(link.port(), "0".repeat(link.secret().length()));

        assertThatThrownBy(() -> guess.send(new ClusterCommand.Down()))
                .hasMessageContaining("token is missing or wrong");
        assertThat(executed).isEmpty();
    }

    @Test
    void appliesDefaultsAndReportsResolvedMember() throws Exception {
        String response = post("/fault/delay/leader?prefix=/a%20b&count=2", "");

        assertThat(response).startsWith("HTTP/1.1 200 ").endsWith(",\"member\":\"etcd3\"}\n");
        assertThat(executed)
                .map(command -> CommandCodec.format(command).target())
                .containsExactly("/fault/delay/etcd3?by=200ms&count=2&for=1m&prefix=%2Fa+b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /                              | 404 | unknown command ''
            /explode                       | 404 | unknown command 'explode'
            /kill                          | 400 | kill needs a member
            /kill/etcd1/etcd2              | 400 | kill takes only one member
            /heal/                         | 400 | has an empty segment
            /reset/etcd1                   | 400 | reset takes no member
            /fault                         | 400 | fault needs a kind
            /fault/fire                    | 400 | unknown fault 'fire'
            /fault/delay?prefx=/a          | 400 | 'prefx' does not apply to delay, which takes for, by, prefix, count
            /fault/delay?count=0           | 400 | 'count' must be between 1 and 1000000
            /fault/delay?count=1&count=2   | 400 | 'count' is given twice
            /fault/delay?prefix=%zz        | 400 | invalid percent-encoding
            /fault/expire-leases?lease=    | 400 | 'lease' must not be empty
            /isolate/etcd1?for=2h          | 400 | 'for' must be between 1ms and 1h
            /isolate/etcd1?for=soon        | 400 | invalid duration 'soon'
            /down                          | 403 | does not allow this command
            /add                           | 403 | does not allow this command
            /remove/etcd1                  | 403 | does not allow this command
            /wipe/leader                   | 403 | does not allow this command
            """)
    void rejectsInvalidAndDestructiveCalls(String target, int status, String error) throws Exception {
        assertThat(post(target, "")).startsWith("HTTP/1.1 " + status).contains("{\"error\":", error);
        assertThat(executed).isEmpty();
    }

    @Test
    void rejectsBrowsersBodiesOtherMethodsAndMissingToken() throws Exception {
        String token = "Authorization: Bearer " + link().controlToken() + "\r\n";

        assertThat(post("/heal", "Origin: http://localhost\r\n")).startsWith("HTTP/1.1 403");
        assertThat(post("/heal", "Content-Length: 7\r\n\r\ncount=1")).contains("put the options in the query");
        assertThat(raw(link().port(), "GET /heal HTTP/1.1\r\n" + token + "\r\n"))
                .startsWith("HTTP/1.1 405");
        assertThat(raw(link().port(), "POST /heal HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 401");
        assertThat(executed).isEmpty();
        assertThat(post("/heal", "Transfer-Encoding: chunked\r\n\r\n0\r\n")).startsWith("HTTP/1.1 200");
    }

    @Test
    void controlTokenCannotTakeTheCluster() throws Exception {
        assertThat(post(OwnerPort.RELEASE, "")).startsWith("HTTP/1.1 404");
    }

    @Test
    void commandsAnOwnerOfRelease110() throws Exception {
        String unknown = "HTTP/1.1 404 Not Found\r\n\r\n{\"error\":\"unknown command 'owner'\"}";
        try (ServerSocket _ = earlierOwner(unknown, unknown, "HTTP/1.1 200 OK\r\n\r\n{\"message\":\"stopped\"}")) {
            OwnerLink link = OwnerLink.find(files).orElseThrow();

            assertThat(link.requestRelease()).isEqualTo(OwnerLink.Release.REJECTED);
            assertThat(link.send(new ClusterCommand.Down())).contains("stopped");
        }
    }

    /** Publishes a port that gives these responses in turn, with this process as its owner. */
    private ServerSocket earlierOwner(String... responses) throws Exception {
        ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        files.saveOwner(List.of());
        Files.writeString(files.commandPortFile(), server.getLocalPort() + " secret\n");
        Thread.ofPlatform().start(new FutureTask<>(() -> {
            for (String response : responses) {
                try (Socket socket = server.accept()) {
                    var _ = new ControlConnection(socket).readRequest();
                    socket.getOutputStream().write((response + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
            return null;
        }));
        return server;
    }

    private String post(String target, String headers) throws Exception {
        return raw(
                link().port(),
                "POST " + target + " HTTP/1.1\r\nAuthorization: Bearer " + link().controlToken() + "\r\n" + headers
                        + "\r\n");
    }

    @Test
    void rejectsOverlongRequest() throws Exception {
        OwnerLink link = OwnerLink.find(files).orElseThrow();

        assertThat(raw(link.port(), "x".repeat(ControlConnection.MAX_REQUEST_BYTES + 1)))
                .contains("exceeds 8192 bytes");
        assertThat(link.send(new ClusterCommand.Down())).isPresent();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions")
    void onlyTheUserCanReadTheSecret() throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.commandPortFile())))
                .isEqualTo("rw-------");
    }

    @Test
    void findsNoOwnerAfterItExits() throws Exception {
        OwnerLink link = OwnerLink.find(files).orElseThrow();

        port.close();

        assertThat(OwnerLink.find(files)).isEmpty();
        assertThat(link.send(new ClusterCommand.Down())).isEmpty();
    }

    /**
     * A killed owner leaves its port file behind. The owner of another cluster may later get that port, and must not be
     * mistaken for this cluster's owner.
     */
    @Test
    void ignoresOwnerOfAnotherClusterOnReusedPort() throws Exception {
        OwnerLink link = OwnerLink.find(files).orElseThrow();

        Files.writeString(
                files.commandPortFile(),
                link.port() + " " + "0".repeat(link.secret().length()));

        assertThat(OwnerLink.find(files)).isEmpty();
        assertThat(OwnerLink.isOwned(files)).isFalse();
    }

    private static String raw(int port, String bytes) throws Exception {
        try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(bytes.getBytes(StandardCharsets.UTF_8));
            InputStream in = socket.getInputStream();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (SocketException _) {
            // The server closed the connection during the write.
            return "";
        }
    }

    private OwnerLink link() {
        return OwnerLink.read(files.commandPortFile()).orElseThrow();
    }
}
