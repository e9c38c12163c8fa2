package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.NOW;
import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.member;
import static io.e3fx.node.machine.Samples.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.v2.Deletion;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPaths;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that a batch is applied once, however often it appears in the log. */
class StateBatchTest {
    private static final MemberId ORIGIN = member(THREE, 0);

    private State state = State.initial(THREE);

    @Test
    void commandsAreAppliedInOrderAndEachHasAnOutcome() {
        Command<?> missing = new Command.V2Write(new KeyCommand.Delete(KeyPaths.of("/x"), Deletion.FILE), NOW);
        List<Command<?>> commands = List.of(set("/a", "1"), missing, new Command.Expire(NOW), set("/a", "2"));

        State.BatchTransition transition = state.apply(new Batch(origin(1), 1, commands));

        assertThat(transition.outcomes())
                .extracting(outcome -> outcome.getClass().getSimpleName())
                .containsExactly("Done", "Rejected", "NoResult", "Done");
        assertThat(transition.applied())
                .extracting(KeyChange.Applied::event)
                .extracting(event -> event.etcdIndex() + " " + event.node().value())
                .containsExactly("4 Optional[1]", "5 Optional[2]");
        assertThat(transition.next().v2().store().etcdIndex()).isEqualTo(5);
        assertThat(transition.next().marks()).containsOnlyKeys(ORIGIN);
        assertThat(transition.next().marks()).containsEntry(ORIGIN, new State.Mark(1, 1));
    }

    @Test
    void skipsDuplicateBatch() {
        applied(1, 1);

        assertSkipped(1, 1);
    }

    @Test
    void earlierSequenceIsSkipped() {
        applied(1, 5);

        assertSkipped(1, 4);
        assertSkipped(1, 0);
    }

    @Test
    void skipsBatchesFromRemovedMemberAndForgetsItsSequence() {
        applied(1, 1);
        Command<?> removal = new Command.RemoveMember(ORIGIN, NOW);
        State.BatchTransition own = state.apply(new Batch(origin(1), 2, List.of(removal)));
        assertThat(own.outcomes()).isEqualTo(List.of(Optional.empty()));
        state = own.next();
        assertThat(state.marks()).isEmpty();
        assertSkipped(1, 3);
        assertSkipped(2, 1);
    }

    @Test
    void acceptsSequenceGaps() {
        applied(1, 1);
        applied(1, 9);

        assertThat(state.v2().store().etcdIndex()).isEqualTo(5);
        assertThat(state.marks()).containsEntry(ORIGIN, new State.Mark(1, 9));
    }

    @Test
    void newIncarnationCanRestartSequence() {
        applied(1, 9);
        applied(2, 1);

        assertThat(state.v2().store().etcdIndex()).isEqualTo(5);
        assertThat(state.marks()).containsEntry(ORIGIN, new State.Mark(2, 1));
    }

    @Test
    void skipsBatchFromEarlierIncarnationEvenWithHigherSequence() {
        applied(2, 1);

        assertSkipped(1, 1);
        assertSkipped(1, 100);
    }

    @Test
    void tracksSequencesPerMember() {
        applied(5, 5);

        State.BatchTransition other =
                state.apply(new Batch(new Origin(member(THREE, 1), 1), 1, List.of(set("/b", "1"))));

        assertThat(other.outcomes()).hasSize(1);
        assertThat(other.next().marks())
                .containsEntry(ORIGIN, new State.Mark(5, 5))
                .containsEntry(member(THREE, 1), new State.Mark(1, 1))
                .hasSize(2);
    }

    @Test
    void recordsBatchAsAppliedEvenIfAllCommandsAreRejected() {
        Command<?> missing = new Command.V2Write(new KeyCommand.Delete(KeyPaths.of("/x"), Deletion.FILE), NOW);
        state = state.apply(new Batch(origin(1), 3, List.of(missing))).next();

        assertThat(state.marks()).containsEntry(ORIGIN, new State.Mark(1, 3));
        assertSkipped(1, 3);
    }

    @Test
    void rejectsBatchWithoutCommands() {
        Origin origin = origin(1);

        assertThatThrownBy(() -> new Batch(origin, 1, List.of())).isInstanceOf(IllegalArgumentException.class);
    }

    private void applied(long incarnation, long sequence) {
        State.BatchTransition transition = state.apply(batch(incarnation, sequence));
        assertThat(transition.outcomes()).hasSize(1);
        state = transition.next();
    }

    private void assertSkipped(long incarnation, long sequence) {
        State.BatchTransition transition = state.apply(batch(incarnation, sequence));

        assertThat(transition).isEqualTo(new State.BatchTransition(state, List.of(), List.of()));
        assertThat(transition.next()).isSameAs(state);
    }

    private static Batch batch(long incarnation, long sequence) {
        return new Batch(origin(incarnation), sequence, List.of(set("/a", "1")));
    }

    private static Origin origin(long incarnation) {
        return new Origin(ORIGIN, incarnation);
    }
}
