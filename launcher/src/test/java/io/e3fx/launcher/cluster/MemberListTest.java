package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.FakeMember;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.launcher.cluster.spec.Security;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberListTest {
    private static final URI PEER = URI.create("http://127.0.0.1:2380");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"500, 500, 0, true", "500, 401, 30, true", "401, 401, 30, false"})
    void throwsNotAcceptedOnlyIfEveryAttemptWasRejected(int first, int later, int deadlineSeconds, boolean isUnknown)
            throws IOException {
        Class<?> expected = isUnknown ? ClusterException.class : MemberList.NotAcceptedException.class;
        try (FakeMember adding = failing(first, later);
                FakeMember removing = failing(first, later)) {
            assertThatThrownBy(() -> list(adding, deadlineSeconds).add(PEER, false))
                    .isInstanceOf(expected);
            assertThatThrownBy(() -> list(removing, deadlineSeconds).remove("ff"))
                    .isInstanceOf(expected);
        }
    }

    @Test
    void removalSucceedsIfEarlierAttemptWasApplied() throws Exception {
        try (FakeMember member = failing(500, 410)) {
            list(member, 30).remove("ff");

            assertThat(member.lines())
                    .filteredOn("DELETE /v2/members/ff"::equals)
                    .hasSize(2);
        }
    }

    private static FakeMember failing(int firstStatus, int laterStatus) throws IOException {
        AtomicInteger status = new AtomicInteger(firstStatus);
        return new FakeMember((request, out) -> {
            if (request.line().startsWith("GET")) {
                FakeMember.write(out, 200, "application/json", "", "{\"members\":[]}");
            } else {
                FakeMember.write(
                        out, status.getAndSet(laterStatus), "application/json", "", "{\"message\":\"failed\"}");
            }
        });
    }

    private MemberList list(FakeMember member, int deadlineSeconds) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("member")).resolve("admin-token"), "token");
        MemberPorts ports = new MemberPorts(member.endpoint().uri().getPort(), PEER.getPort());
        return new MemberList(
                List.of(new MemberLayout(
                        "etcd1",
                        ports,
                        MemberLayout.Origin.INITIAL,
                        folder,
                        folder.resolve("log"),
                        new LocalAccess(
                                folder.resolve("log").resolveSibling(""),
                                Security.NONE,
                                Optional.empty(),
                                Optional.empty()))),
                Duration.ofSeconds(deadlineSeconds));
    }
}
