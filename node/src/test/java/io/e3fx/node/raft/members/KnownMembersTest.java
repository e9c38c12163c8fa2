package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.RaftCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownMembersTest {
    private static final InitialMembers INITIAL_MEMBERS =
            new InitialMembers("t", new TreeMap<>(Map.of("a", urls(1), "b", urls(2))));
    private static final MemberId A =
            INITIAL_MEMBERS.membership().members().getFirst().id();
    private static final DataId FIRST = new DataId(1);
    private static final DataId SECOND = new DataId(2);

    @TempDir
    private Path folder;

    @Test
    void persistsDirectoryIdImmediately() throws IOException {
        known().recordDataId(A, FIRST);
        assertThat(known().dataIdOf(A)).contains(FIRST);
        assertThat(known().clusterInfo().seenDataIds()).containsExactly(Map.entry(A, FIRST));
    }

    @Test
    void ignoresSecondDirectoryIdOfSameMember() throws IOException {
        KnownMembers known = known();
        known.recordDataId(A, FIRST);
        known.recordDataId(A, SECOND);
        assertThat(known.dataIdOf(A)).contains(FIRST);
    }

    @Test
    void registeredDirectoryIdOverridesIdFromHandshake() throws IOException {
        KnownMembers known = known();
        known.recordDataId(A, FIRST);
        State state = State.initial(INITIAL_MEMBERS.membership())
                .apply(new Command.AdmitMember(A, SECOND, RaftCluster.NOW))
                .next();
        known.update(new Applied(state, 5, 1));
        assertThat(known.dataIdOf(A)).contains(SECOND);
        assertThat(known.needsDataId(A)).isFalse();
    }

    @Test
    void recordsDirectoryIdsOnlyForInitialMembers() throws IOException {
        KnownMembers known = known();
        known.recordDataId(new MemberId(77), FIRST);
        assertThat(known.clusterInfo().seenDataIds()).isEmpty();
        assertThat(folder.resolve("peers")).doesNotExist();
    }

    @Test
    void discardsDirectoryIdThatCannotBePersisted() throws IOException {
        KnownMembers known = known();
        Files.createDirectories(folder.resolve("peers.tmp").resolve("obstacle"));
        assertThatThrownBy(() -> known.recordDataId(A, FIRST)).isInstanceOf(IOException.class);
        assertThat(known.dataIdOf(A)).isEmpty();
    }

    private KnownMembers known() throws IOException {
        return new KnownMembers(INITIAL_MEMBERS, folder.resolve("peers"), membership -> {});
    }

    private static List<MemberUrl> urls(int port) {
        return List.of(new MemberUrl("http://127.0.0.1:" + port));
    }
}
