package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.MemberProcesses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real e3fx members must reproduce the recorded JSON gateway responses of etcd 3.5.30. */
@Tag("long")
@Timeout(300)
class GatewayRecordingsIT {
    private static final List<String> FILES = List.of(
            "01-range",
            "02-put",
            "03-delete",
            "04-txn",
            "05-compaction",
            "06-lease",
            "07-watch",
            "08-http",
            "09-cluster",
            "10-lock-election",
            "11-sequences",
            "90-auth");

    private static final double SLOW = 1.5;

    @TempDir
    private Path folder;

    @TestFactory
    Stream<DynamicTest> oneMemberRespondsAsRecorded() throws Exception {
        return play(1, recording -> !needsCluster(recording));
    }

    @TestFactory
    Stream<DynamicTest> threeMembersRespondAsRecorded() throws Exception {
        return play(3, GatewayRecordingsIT::needsCluster);
    }

    private Stream<DynamicTest> play(int size, Predicate<JsonValue> selected) throws Exception {
        // The recording lease-grant-short needs etcd's default election timeout, because that determines the minimum
        // TTL. The recording http-cors needs the origin http://example.org to be allowed.
        MemberProcesses members =
                MemberProcesses.start(folder, size, "--election-timeout=1000", "--cors=*,http://example.org");
        GatewayPlayer player = new GatewayPlayer(members.clientUrls(), SLOW);
        return recordings()
                .filter(selected)
                .map(recording -> DynamicTest.dynamicTest(
                        name(recording),
                        () -> assertThat(player.play(recording))
                                .as(name(recording))
                                .isEmpty()))
                .onClose(members::close);
    }

    private static String name(JsonValue recording) {
        return recording.text("name", "");
    }

    private static boolean needsCluster(JsonValue recording) {
        return recording.list("tags").contains(new JsonValue.Text("cluster"));
    }

    private static Stream<JsonValue> recordings() {
        return FILES.stream().flatMap(GatewayRecordingsIT::recordings);
    }

    private static Stream<JsonValue> recordings(String file) {
        String resource = "/conformance/v3/" + file + ".json";
        try (InputStream in = GatewayRecordingsIT.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("no resource " + resource);
            }
            JsonValue content =
                    JsonValue.parse(new String(in.readAllBytes(), UTF_8)).orElseThrow();
            return content.list("cases").stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
