package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.cluster.Member;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's own member list, which each member stores within 100 ms of a change. Unlike {@code cluster.json}, it has the
 * changes of other clients, such as etcdctl. Reading it needs no running member. Immutable.
 */
record StoredMemberList(long raftIndex, List<Member> members) {

    private static final int FIRST_FORMAT_WITH_LEARNERS = 3;
    private static final int NEWEST_FORMAT = 4;

    /** Returns the newest list that these members have stored; empty if none has a readable one. */
    static Optional<StoredMemberList> newest(List<MemberLayout> members) {
        return members.stream()
                .flatMap(member -> read(member).stream())
                .max(Comparator.comparingLong(StoredMemberList::raftIndex));
    }

    /** Returns the member's entry; empty if it is not in the cluster. */
    Optional<Member> find(MemberLayout own) {
        if (Files.exists(own.dataDirectory().resolve("member", "left"))) {
            // Whoever has its name or its peer URL now is a new member.
            return Optional.empty();
        }
        for (Member listed : members) {
            // The peer URL is outdated until the first start after a move.
            boolean isSame =
                    listed.peerUrls().contains(own.peerUrl()) || listed.name().equals(own.name());
            if (isSame && !replaces(listed, own)) {
                return Optional.of(listed);
            }
        }
        return Optional.empty();
    }

    /** Whether the entry was added in place of a member that has not learned of its removal, because it was stopped. */
    private static boolean replaces(Member listed, MemberLayout own) {
        if (!listed.isUnstarted()) {
            return false;
        }
        return read(own).stream()
                .flatMap(known -> known.members().stream())
                .filter(former -> former.name().equals(own.name()))
                .filter(former -> former.peerUrls().contains(own.peerUrl()))
                .anyMatch(former -> !former.id().equals(listed.id()));
    }

    private static Optional<StoredMemberList> read(MemberLayout member) {
        try {
            byte[] bytes = Files.readAllBytes(member.dataDirectory().resolve("member", "peers"));
            return decode(new Fields(new DataInputStream(new ByteArrayInputStream(bytes))));
        } catch (IOException | IllegalArgumentException _) {
            // The member has never started, or replaces its corrupt file when it does.
            return Optional.empty();
        }
    }

    private static Optional<StoredMemberList> decode(Fields in) throws IOException {
        int format = in.tag();
        if (format > NEWEST_FORMAT) {
            return Optional.empty();
        }
        // The token, the initial members and the cluster ID.
        in.skipBytes();
        in.skipList(() -> {
            in.skipBytes();
            in.skipList(in::skipBytes);
        });
        in.skipNumbers(1);
        List<Member> listed = in.list(() -> member(in));
        in.skipList(() -> in.skipNumbers(1));
        long raftIndex = in.number();
        if (format < FIRST_FORMAT_WITH_LEARNERS) {
            return Optional.of(new StoredMemberList(raftIndex, listed));
        }
        // The voters, and the IDs of the data directories.
        in.skipList(() -> in.skipNumbers(1));
        in.skipList(() -> in.skipNumbers(2));
        List<String> learnerIds = in.list(() -> Long.toHexString(in.number()));
        List<Member> members = new ArrayList<>();
        for (Member one : listed) {
            members.add(
                    new Member(one.id(), one.name(), one.peerUrls(), one.clientUrls(), learnerIds.contains(one.id())));
        }
        return Optional.of(new StoredMemberList(raftIndex, members));
    }

    private static Member member(Fields in) throws IOException {
        Member member = new Member(Long.toHexString(in.number()), in.text(), urls(in), urls(in));
        in.skipOptional(() -> in.skipNumbers(1));
        in.skipNumbers(1);
        return member;
    }

    private static List<URI> urls(Fields in) throws IOException {
        return in.list(() -> URI.create(in.text()));
    }
}
