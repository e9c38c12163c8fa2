package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.NOW;
import static io.e3fx.node.machine.Samples.ONE;
import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.member;
import static io.e3fx.node.machine.Samples.restore;
import static io.e3fx.node.machine.Samples.set;
import static io.e3fx.node.machine.Samples.snapshot;
import static io.e3fx.node.machine.Samples.urls;
import static io.e3fx.node.machine.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Deletion;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2Condition;
import io.e3fx.node.v2.V2Event.Action;
import io.e3fx.node.v2.V2Permissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The expected counts are those that etcd 3.4.23 reported after the same requests. */
class WriteCountsTest {
    private static final KeyPath ROOT = KeyPath.ROOT;
    private static final KeyPath FILE = KeyPaths.of("/file");
    private static final KeyPath BELOW_FILE = KeyPaths.of("/file/x");
    private static final KeyPath DIRECTORY = KeyPaths.of("/dir");
    private static final KeyPath NOTHING = KeyPaths.of("/nothing");

    /** The initial state of most tests: the v2 keys {@code /file} and {@code /dir/child}, both with the value 1. */
    private final State start = State.initial(ONE)
            .apply(set("/file", "1"))
            .next()
            .apply(set("/dir/child", "1"))
            .next();

    @Test
    void countsInitialMembersAsCreates() {
        assertThat(counted(WriteCounts.NONE, State.initial(THREE).v2().counts()))
                .containsExactly("CREATE +3 -0");
    }

    @Test
    void countsPublishAndClusterVersionCommandsAsV2Sets() {
        State state = State.initial(ONE);
        State next = state.apply(new Command.Publish(member(ONE, 0), "m", List.of(), new DataId(1), 1, NOW))
                .next()
                .apply(new Command.DecideClusterVersion("3.4.0", NOW))
                .next();
        assertThat(counted(state.v2().counts(), next.v2().counts())).containsExactly("SET +2 -0");
    }

    @Test
    void countsMembershipChangesAsV2Writes() {
        MemberId added = new MemberId(7);
        State state = State.initial(ONE);
        for (Command<?> command : List.<Command<?>>of(
                new Command.AddMember(added, urls("h:1"), NOW),
                new Command.MoveMember(added, urls("h:2"), NOW),
                new Command.RemoveMember(added, NOW),
                new Command.RemoveMember(added, NOW))) {
            state = state.apply(command).next();
        }
        assertThat(counted(State.initial(ONE).v2().counts(), state.v2().counts()))
                .containsExactly("CREATE +2 -0", "UPDATE +1 -0", "DELETE +1 -0");
    }

    @Test
    void doesNotCountNoOpClusterChanges() {
        State state = State.initial(ONE)
                .apply(new Command.DecideClusterVersion("3.4.0", NOW))
                .next();
        State next = state.apply(new Command.Publish(new MemberId(7), "m", List.of(), new DataId(1), 1, NOW))
                .next()
                .apply(new Command.DecideClusterVersion("3.4.0", NOW))
                .next();
        assertThat(next.v2().counts()).isEqualTo(state.v2().counts());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void countsCommandsLikeEtcd(Command<?> command, List<String> expected) {
        assertThat(counted(start.v2().counts(), start.apply(command).next().v2().counts()))
                .isEqualTo(expected);
    }

    static List<Arguments> commands() {
        return List.of(
                counts(write(FILE), "SET +1 -0"),
                counts(write(NOTHING), "SET +1 -0"),
                counts(write(DIRECTORY), "SET +0 -1"),
                counts(write(BELOW_FILE), "SET +0 -1"),
                counts(write(ROOT), "SET +0 -1"),
                counts(refresh(FILE), "SET +1 -0"),
                counts(refresh(NOTHING), "SET +0 -1"),
                counts(create(NOTHING), "CREATE +1 -0"),
                counts(create(FILE), "CREATE +0 -1"),
                counts(create(BELOW_FILE), "SET +0 -1", "CREATE +0 -1"),
                counts(create(ROOT), "CREATE +0 -1"),
                counts(createInOrder(DIRECTORY), "CREATE +1 -0"),
                counts(createInOrder(FILE), "SET +0 -1", "CREATE +0 -1"),
                counts(update(FILE), "UPDATE +1 -0"),
                counts(update(NOTHING), "UPDATE +0 -1"),
                counts(update(BELOW_FILE), "UPDATE +0 -1"),
                counts(update(DIRECTORY), "UPDATE +1 -0"),
                counts(update(ROOT), "UPDATE +1 -0"),
                counts(swap(FILE, "1"), "COMPARE_AND_SWAP +1 -0"),
                counts(swap(FILE, "2"), "COMPARE_AND_SWAP +0 -1"),
                counts(swap(NOTHING, "1"), "COMPARE_AND_SWAP +0 -1"),
                counts(swap(DIRECTORY, "1"), "COMPARE_AND_SWAP +0 -1"),
                counts(swap(ROOT, "1"), "COMPARE_AND_SWAP +1 -0"),
                counts(delete(FILE, Deletion.FILE), "DELETE +1 -0"),
                counts(delete(DIRECTORY, Deletion.RECURSIVE), "DELETE +1 -0"),
                counts(delete(NOTHING, Deletion.FILE), "DELETE +0 -1"),
                counts(delete(BELOW_FILE, Deletion.FILE), "DELETE +0 -1"),
                counts(delete(DIRECTORY, Deletion.FILE), "DELETE +0 -1"),
                counts(delete(DIRECTORY, Deletion.EMPTY_DIRECTORY), "DELETE +0 -1"),
                counts(delete(ROOT, Deletion.RECURSIVE), "DELETE +1 -0"),
                counts(compareAndDelete(FILE, "1"), "COMPARE_AND_DELETE +1 -0"),
                counts(compareAndDelete(FILE, "2"), "COMPARE_AND_DELETE +1 -0"),
                counts(compareAndDelete(DIRECTORY, "1"), "COMPARE_AND_DELETE +1 -0"),
                counts(compareAndDelete(ROOT, "1"), "COMPARE_AND_DELETE +1 -0"),
                counts(compareAndDelete(NOTHING, "1"), "COMPARE_AND_DELETE +0 -1"),
                counts(compareAndDelete(BELOW_FILE, "1"), "COMPARE_AND_DELETE +0 -1"));
    }

    @Test
    void countsExpiredNodesButNotTheirChildren() {
        Instant later = NOW.plusSeconds(2);
        Expiry soon = Expiry.after(1, NOW);
        State state = start;
        for (Command<?> command : List.<Command<?>>of(
                new Command.V2Write(new KeyCommand.Set(NOTHING, value("1"), soon), NOW),
                new Command.V2Write(new KeyCommand.Update(DIRECTORY, value(""), soon), NOW),
                new Command.V2Write(
                        new KeyCommand.Set(KeyPaths.of("/dir/other"), value("1"), Expiry.after(2, NOW)), NOW))) {
            state = state.apply(command).next();
        }
        WriteCounts after = state.apply(new Command.Expire(later)).next().v2().counts();
        assertThat(counted(state.v2().counts(), after)).containsExactly("EXPIRE +2 -0");
        assertThat(state.apply(new Command.Expire(NOW)).next().v2().counts())
                .isEqualTo(state.v2().counts());
    }

    @Test
    void countsUserAndRoleChangesAsV2Writes() {
        assertThat(counted(user())).containsExactly("CREATE +5 -0");
        assertThat(counted(
                        user(),
                        user(),
                        new V2AuthChange.Enable(),
                        new V2AuthChange.Disable(),
                        new V2AuthChange.CreateRole("r", V2Permissions.ALL),
                        new V2AuthChange.DeleteRole("r"),
                        new V2AuthChange.DeleteRole("r")))
                .containsExactly("CREATE +7 -0", "UPDATE +2 -0", "DELETE +1 -0");
    }

    private static V2AuthChange user() {
        return new V2AuthChange.PutUser("root", Optional.of(AuthSamples.hash(1)), TextList.ABSENT);
    }

    private List<String> counted(V2AuthChange... changes) {
        State state = start;
        for (V2AuthChange change : changes) {
            state = state.apply(new Command.ChangeAuth(change, NOW)).next();
        }
        return counted(start.v2().counts(), state.v2().counts());
    }

    @Test
    void doesNotCountDuplicateBatch() {
        Batch batch = new Batch(new Origin(member(ONE, 0), 1), 1, List.of(set("/a", "1")));
        State once = start.apply(batch).next();
        assertThat(counted(start.v2().counts(), once.v2().counts())).containsExactly("SET +1 -0");
        assertThat(once.apply(batch).next().v2().counts()).isEqualTo(once.v2().counts());
    }

    @Test
    void countsSurviveSnapshot() {
        State state = start.apply(create(BELOW_FILE)).next();
        assertThat(restore(snapshot(state)).state().v2().counts())
                .isEqualTo(state.v2().counts());
    }

    private static Arguments counts(Command<?> command, String... expected) {
        return Arguments.of(command, List.of(expected));
    }

    private static Command<?> write(KeyPath key) {
        return new Command.V2Write(new KeyCommand.Set(key, value("2"), Expiry.NEVER), NOW);
    }

    private static Command<?> refresh(KeyPath key) {
        return new Command.V2Write(new KeyCommand.Set(key, new Content.Same(), Expiry.after(60, NOW)), NOW);
    }

    private static Command<?> create(KeyPath key) {
        return new Command.V2Write(new KeyCommand.Create(key, value("2"), Expiry.NEVER), NOW);
    }

    private static Command<?> createInOrder(KeyPath directory) {
        return new Command.V2Write(new KeyCommand.CreateInOrder(directory, value("2"), Expiry.NEVER), NOW);
    }

    private static Command<?> update(KeyPath key) {
        return new Command.V2Write(new KeyCommand.Update(key, value("2"), Expiry.NEVER), NOW);
    }

    private static Command<?> swap(KeyPath key, String prevValue) {
        return new Command.V2Write(
                new KeyCommand.CompareAndSwap(key, condition(prevValue), value("2"), Expiry.NEVER), NOW);
    }

    private static Command<?> delete(KeyPath key, Deletion deletion) {
        return new Command.V2Write(new KeyCommand.Delete(key, deletion), NOW);
    }

    private static Command<?> compareAndDelete(KeyPath key, String prevValue) {
        return new Command.V2Write(new KeyCommand.CompareAndDelete(key, condition(prevValue)), NOW);
    }

    private static V2Condition condition(String prevValue) {
        return new V2Condition(Optional.of(Bytes.of(prevValue)), 0);
    }

    private static List<String> counted(WriteCounts before, WriteCounts after) {
        List<String> differences = new ArrayList<>();
        for (Action action : Action.values()) {
            long succeeded = after.succeeded(action) - before.succeeded(action);
            long failed = after.failed(action) - before.failed(action);
            if (succeeded != 0 || failed != 0) {
                differences.add(action + " +" + succeeded + " -" + failed);
            }
        }
        return differences;
    }
}
