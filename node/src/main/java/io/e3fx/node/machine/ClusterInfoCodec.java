package io.e3fx.node.machine;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes a {@link ClusterInfo} for the peer port and for storage. */
public final class ClusterInfoCodec {
    /** The newest version, which is written only for a cluster that was bootstrapped from etcd's restore. */
    private static final int VERSION = 4;

    private static final int WITHOUT_RESTORE = 3;

    /** The encoding version that is written if there are no learners, so that older releases can read the data. */
    private static final int WITHOUT_LEARNERS = 2;

    /**
     * The oldest version of this encoding. It stores neither learners nor the data directory IDs that peers exchange in
     * handshakes.
     */
    private static final int WITHOUT_DATA_IDS = 1;

    private ClusterInfoCodec() {}

    public static byte[] encode(ClusterInfo clusterInfo) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 10);
        Encoder out = new Encoder(bytes);
        try {
            boolean hasLearners = clusterInfo.membership().members().stream().anyMatch(ClusterMember::isLearner);
            InitialMembers initialMembers = clusterInfo.initialMembers();
            Optional<InitialMembers.Restore> restore = initialMembers.restore();
            int version = restore.isPresent() ? VERSION : hasLearners ? WITHOUT_RESTORE : WITHOUT_LEARNERS;
            out.tag(version);
            out.text(initialMembers.token());
            out.number(initialMembers.peerUrlsByName().size());
            for (Map.Entry<String, List<MemberUrl>> initialMember :
                    initialMembers.peerUrlsByName().entrySet()) {
                out.text(initialMember.getKey());
                out.urls(initialMember.getValue());
            }
            MembershipCodec.write(out, clusterInfo.membership());
            out.number(clusterInfo.raftIndex());
            out.number(clusterInfo.voters().size());
            for (MemberId voter : clusterInfo.voters().stream().sorted().toList()) {
                out.number(voter.value());
            }
            out.number(clusterInfo.seenDataIds().size());
            for (MemberId member :
                    clusterInfo.seenDataIds().keySet().stream().sorted().toList()) {
                out.number(member.value());
                out.number(clusterInfo
                        .seenDataIds()
                        .getOrDefault(member, new DataId(0))
                        .value());
            }
            if (version > WITHOUT_LEARNERS) {
                MembershipCodec.writeLearners(out, clusterInfo.membership());
            }
            if (restore.isPresent()) {
                for (String name : initialMembers.peerUrlsByName().keySet()) {
                    out.number(initialMembers.id(name).value());
                }
                out.number(restore.get().stateDigest());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("unexpected I/O error on a byte array", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the output of {@link #encode}.
     *
     * @throws CorruptDataException if the bytes are invalid or have an unsupported version
     */
    public static ClusterInfo decode(byte[] bytes) {
        Decoder in = new Decoder(new ByteArrayInputStream(bytes));
        try {
            int version = in.tag();
            if (version < WITHOUT_DATA_IDS || version > VERSION) {
                throw new CorruptDataException("unsupported cluster info version " + version + ", expected " + VERSION);
            }
            String token = in.text();
            SortedMap<String, List<MemberUrl>> peerUrlsByName = new TreeMap<>();
            int initialMembers = in.count();
            for (int i = 0; i < initialMembers; i++) {
                peerUrlsByName.put(in.text(), in.urls());
            }
            Membership membership = MembershipCodec.read(in);
            long raftIndex = in.number();
            Set<MemberId> voters = new HashSet<>();
            int votes = in.count();
            for (int i = 0; i < votes; i++) {
                voters.add(new MemberId(in.number()));
            }
            Map<MemberId, DataId> seenDataIds = new HashMap<>();
            int seenCount = version == WITHOUT_DATA_IDS ? 0 : in.count();
            for (int i = 0; i < seenCount; i++) {
                seenDataIds.put(new MemberId(in.number()), new DataId(in.number()));
            }
            if (version > WITHOUT_LEARNERS) {
                membership = MembershipCodec.readLearners(in, membership);
            }
            Optional<InitialMembers.Restore> restore = Optional.empty();
            if (version > WITHOUT_RESTORE) {
                Map<String, MemberId> ids = new HashMap<>();
                for (String name : peerUrlsByName.keySet()) {
                    ids.put(name, new MemberId(in.number()));
                }
                restore = Optional.of(new InitialMembers.Restore(ids, in.number()));
            }
            in.requireEnd();
            return new ClusterInfo(
                    new InitialMembers(token, peerUrlsByName, restore), membership, raftIndex, voters, seenDataIds);
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptDataException("invalid cluster info", e);
        }
    }
}
