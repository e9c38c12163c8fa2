package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.DATA;
import static io.e3fx.node.machine.Samples.urls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterInfoCodecTest {
    private static final InitialMembers INITIAL_MEMBERS =
            new InitialMembers("t\u00f6ken", new TreeMap<>(Map.of("a", urls("a:1", "a:2"), "\u00e9", urls("[::1]:3"))));

    @Test
    void clusterInfoSurvivesEncodingAndDecoding() {
        ClusterInfo known = sample();
        assertThat(ClusterInfoCodec.decode(ClusterInfoCodec.encode(known))).isEqualTo(known);
    }

    @Test
    void rejectsTruncatedOrTrailingBytes() {
        byte[] whole = ClusterInfoCodec.encode(sample());
        for (int length = 0; length < whole.length; length++) {
            assertRejected(Arrays.copyOf(whole, length));
        }
        assertRejected(Arrays.copyOf(whole, whole.length + 1));
    }

    /**
     * Builds version 1 data from version 2 data by removing the last field, which version 1 lacks. That field is empty
     * here, so it takes one byte.
     */
    @Test
    void readsVersionOne() {
        ClusterInfo sample = sample();
        ClusterInfo withoutDataIds = new ClusterInfo(
                sample.initialMembers(), sample.membership(), sample.raftIndex(), sample.voters(), Map.of());
        byte[] bytes = ClusterInfoCodec.encode(withoutDataIds);
        byte[] before = Arrays.copyOf(bytes, bytes.length - 1);
        before[0] = 1;
        assertThat(ClusterInfoCodec.decode(before)).isEqualTo(withoutDataIds);
    }

    @Test
    void preservesLearners() {
        ClusterInfo known = sample();
        Command<?> adding = new Command.AddLearner(new MemberId(5), urls("h:2"), Samples.NOW);
        Membership with = State.initial(known.membership()).apply(adding).next().membership();
        ClusterInfo learning =
                new ClusterInfo(known.initialMembers(), with, known.raftIndex(), known.voters(), known.seenDataIds());
        assertThat(ClusterInfoCodec.decode(ClusterInfoCodec.encode(learning))).isEqualTo(learning);
    }

    @Test
    void usesVersionFourOnlyForRestoredCluster() {
        var restore = new InitialMembers.Restore(Map.of("a", new MemberId(-1), "\u00e9", new MemberId(2)), -7);
        var members = new InitialMembers("", INITIAL_MEMBERS.peerUrlsByName(), Optional.of(restore));
        ClusterInfo restored = new ClusterInfo(members, members.membership(), 3, Set.of(), Map.of());
        assertThat(ClusterInfoCodec.decode(ClusterInfoCodec.encode(restored))).isEqualTo(restored);
        assertThat(ClusterInfoCodec.encode(restored)).startsWith(4);
        assertThat(ClusterInfoCodec.encode(sample())).startsWith(2);
    }

    @Test
    void rejectsUnsupportedVersion() {
        byte[] other = ClusterInfoCodec.encode(sample());
        other[0] = 5;
        assertRejected(other);
    }

    private static ClusterInfo sample() {
        MemberId added = new MemberId(-4);
        Membership membership = INITIAL_MEMBERS.membership();
        MemberId first = membership.members().getFirst().id();
        for (Command<?> command : List.of(
                new Command.AddMember(added, urls("h:1"), Samples.NOW),
                new Command.AdmitMember(added, DATA, Samples.NOW),
                new Command.RemoveMember(first, Samples.NOW))) {
            membership = State.initial(membership).apply(command).next().membership();
        }
        return new ClusterInfo(INITIAL_MEMBERS, membership, 77, Set.of(added, first), Map.of(first, DATA));
    }

    private static void assertRejected(byte[] bytes) {
        assertThatThrownBy(() -> ClusterInfoCodec.decode(bytes)).isInstanceOf(CorruptDataException.class);
    }
}
