package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.MemberProcesses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real member answers over the JSON gateway as etcd 3.5.30 did when it was recorded. */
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

    /** Those of three members, and those that wait for time to pass. */
    private static final Set<String> LEFT_OUT = Set.of("cluster", "slow");

    /** There is no database file to send. */
    private static final String SNAPSHOT = "snapshot";

    private static final double SLOW = 1.5;

    @TempDir
    private static Path folder;

    private static MemberProcesses member;

    @BeforeAll
    static void startMember() throws Exception {
        // As etcd's own: the shortest lease follows from it (case lease-grant-short), and case
        // http-cors comes from that page.
        member = MemberProcesses.start(folder, 1, "--election-timeout=1000", "--cors=*,http://example.org");
    }

    @AfterAll
    static void endMember() {
        member.close();
    }

    @TestFactory
    Stream<DynamicTest> theAnswersAreAsRecorded() {
        GatewayPlayer player = new GatewayPlayer(member.clientUrls().getFirst(), SLOW);
        return FILES.stream()
                .flatMap(GatewayRecordingsIT::recordings)
                .filter(GatewayRecordingsIT::isPlayed)
                .map(recording -> DynamicTest.dynamicTest(
                        recording.text("name", ""),
                        () -> assertThat(player.play(recording)).isEmpty()));
    }

    private static boolean isPlayed(JsonValue recording) {
        return recording.list("tags").stream().noneMatch(tag -> LEFT_OUT.contains(((JsonValue.Text) tag).value()))
                && !recording.text("name", "").equals(SNAPSHOT);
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
