package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.files.Revisions;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevisionRecorderTest {
    private static final Revisions EARLIER = new Revisions(10, 20);
    private static final Revisions LATER = new Revisions(30, 40);

    @TempDir
    private Path data;

    @BeforeEach
    void createMember() throws Exception {
        Files.createDirectory(data.resolve("member"));
    }

    @Test
    void replayDoesNotLowerTheRecord() throws Exception {
        try (RevisionRecorder first = new RevisionRecorder(data, true)) {
            first.replaced(at(LATER));
        }
        try (RevisionRecorder restarted = new RevisionRecorder(data, false)) {
            restarted.replaced(at(EARLIER));
        }

        assertThat(Revisions.read(Revisions.memberFile(data))).contains(LATER);
    }

    @Test
    void recordsDataOfAnEarlierReleaseOnlyAfterItsReplay() throws Exception {
        try (RevisionRecorder recorder = new RevisionRecorder(data, false)) {
            recorder.replaced(at(EARLIER));
            assertThat(Revisions.read(Revisions.memberFile(data))).isEmpty();

            recorder.replaced(at(LATER));
            recorder.endReplay();
            assertThat(Revisions.read(Revisions.memberFile(data))).contains(LATER);
        }
    }

    private static Applied at(Revisions revisions) {
        Membership members = Membership.initial(Map.of("one", List.of(new MemberUrl("http://127.0.0.1:2380"))), "t");
        return new Applied(State.initial(members).continuedAt(revisions), 0, 0);
    }
}
