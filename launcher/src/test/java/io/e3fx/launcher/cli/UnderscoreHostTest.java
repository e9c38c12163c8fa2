package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.FakeMember;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests host names with an underscore, which docker-compose generates although they are not valid on the internet. */
class UnderscoreHostTest {
    private static final String HOST = "project_etcd_1";

    @TempDir
    private Path folder;

    @Test
    void connectsToAdvertisedHostWithUnderscore() throws Exception {
        try (FakeMember member = new FakeMember(UnderscoreHostTest::respond)) {
            String port = ":" + member.endpoint().port();
            Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 " + HOST + "\n");

            ProcessBuilder command = CommandProcess.builder(
                    folder, "ctl", "-C", member.endpoint().toString(), "get", "/a");
            command.command().addAll(command.command().indexOf("-C"), CommandRun.UNTIMED_V2_OPTIONS);
            command.command().add(1, "-Djdk.net.hosts.file=" + hosts);
            // Under Wine, the JVM prints warnings at any time, also after the command's output.
            command.command().add(1, "-XX:-PrintWarnings");
            CommandRun run = CommandProcess.run(command);

            assertThat(run.status()).as(run.out()).isZero();
            assertThat(run.out()).endsWith("b\n");
            assertThat(member.requests().getLast().header("Host")).contains(HOST + port);
        }
    }

    private static void respond(FakeMember.RecordedRequest request, OutputStream out) throws IOException {
        boolean isMembers = request.line().contains("/v2/members");
        String port = request.header("Host").orElseThrow().replaceFirst(".*:", ":");
        String members = """
                {"members":[{"id":"1","name":"a","peerURLs":[],"clientURLs":["http://%s%s"]}]}
                """.formatted(HOST, port);
        String key = """
                {"action":"get","node":{"key":"/a","value":"b","modifiedIndex":1,"createdIndex":1}}
                """;
        FakeMember.write(out, 200, "application/json", FakeMember.INDEXES, isMembers ? members : key);
    }
}
