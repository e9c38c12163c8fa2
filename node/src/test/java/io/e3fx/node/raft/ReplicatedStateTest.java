package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.raft.log.AppliedIndexFile;
import io.e3fx.node.raft.log.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicatedStateTest {
    private static final State INITIAL =
            State.initial(Membership.initial(Map.of("a", List.of(new MemberUrl("http://h:1"))), "t"));

    private final List<String> failures = new ArrayList<>();

    /** A member that continued after skipping an entry would diverge from the other members. */
    @Test
    void skippedEntryIsFatal(@TempDir Path folder) throws Exception {
        ReplicatedState state = state(folder);
        state.notifyTermIndexUpdated(1, 0);
        state.notifyTermIndexUpdated(1, 1);

        assertThatThrownBy(() -> state.notifyTermIndexUpdated(1, 3))
                .hasMessageContaining("the state machine is at entry 1");

        assertThat(failures).containsExactly("cannot apply Raft log entry 3");
        assertThat(state.applied().raftIndex()).isEqualTo(1);
    }

    @Test
    void logWriteFailureIsFatal(@TempDir Path folder) throws Exception {
        ReplicatedState state = state(folder);

        state.notifyLogFailed(new IOException("No space left on device"), null);

        assertThat(failures).containsExactly("cannot write the Raft log");
    }

    private ReplicatedState state(Path folder) throws IOException {
        return new ReplicatedState(
                INITIAL,
                new SnapshotFiles(folder, 2),
                appliedIndex(folder),
                new SnapshotSchedule(100),
                new Heap(1 << 30),
                new NoOpListener(),
                new Failures());
    }

    /** Returns an instance that is already closed, so that the test leaves no file open. */
    private static AppliedIndexFile appliedIndex(Path folder) throws IOException {
        try (AppliedIndexFile file = new AppliedIndexFile(folder.resolve("applied-index"), 1)) {
            return file;
        }
    }

    private static final class NoOpListener implements StateListener {
        @Override
        public void changed(Applied applied, Changes changes) {}

        @Override
        public void replaced(Applied applied) {}
    }

    private final class Failures implements ReplicatedState.Observer {
        @Override
        public void batchApplied(Batch batch, List<?> outcomes, Applied applied) {}

        @Override
        public void stateReplaced(Applied applied) {}

        @Override
        public void entryApplied(Duration took) {}

        @Override
        public void snapshotTaken(Duration took) {}

        @Override
        public void leaderChanged(Optional<MemberId> leader) {}

        @Override
        public void stopped() {}

        @Override
        public void failed(String what, Throwable cause) {
            failures.add(what);
        }
    }
}
