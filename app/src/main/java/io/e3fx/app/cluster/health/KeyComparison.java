package io.e3fx.app.cluster.health;

import io.e3fx.app.session.members.MemberReads.Replica;
import io.e3fx.client.EtcdException;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tree.KeyNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Compares one key across members. */
final class KeyComparison {

    /** How a member's copy of the key compares with the newest copy read from any member. */
    enum Verdict {
        NEWEST,
        /** The member has not applied the latest change of the key. */
        STALE,
        /** Members at the same revision have different copies of the key, so replication lag cannot be the cause. */
        DIVERGED,
        UNREADABLE
    }

    /** The result of reading from one member. */
    record Read(ObservedMember member, Optional<Replica> replica, Optional<EtcdException> failure) {
        Optional<KeyNode> node() {
            return replica().flatMap(Replica::node);
        }
    }

    record Column(Read read, Verdict verdict) {}

    @FunctionalInterface
    interface Reader {
        Replica read(ObservedMember member) throws EtcdException, InterruptedException;
    }

    private KeyComparison() {}

    /**
     * Reads the key from each member. A member that looks stale is read again, because the key may simply have been
     * written after that member was read.
     */
    static List<Column> compare(List<ObservedMember> members, Reader reader) throws InterruptedException {
        List<Read> reads = new ArrayList<>();
        for (ObservedMember member : members) {
            reads.add(read(member, reader));
        }
        List<Replica> replicas =
                reads.stream().flatMap(read -> read.replica().stream()).toList();
        List<Column> columns = new ArrayList<>();
        for (Read first : reads) {
            Read read = verdict(first, replicas) == Verdict.STALE ? read(first.member(), reader) : first;
            columns.add(new Column(read, verdict(read, replicas)));
        }
        return columns;
    }

    private static Read read(ObservedMember member, Reader reader) throws InterruptedException {
        try {
            return new Read(member, Optional.of(reader.read(member)), Optional.empty());
        } catch (EtcdException failure) {
            return new Read(member, Optional.empty(), Optional.of(failure));
        }
    }

    private static Verdict verdict(Read read, List<Replica> all) {
        if (read.replica().isEmpty()) {
            return Verdict.UNREADABLE;
        }
        Replica own = read.replica().get();
        if (all.stream().anyMatch(other -> other.storeRevision() == own.storeRevision() && !isSame(own, other))) {
            return Verdict.DIVERGED;
        }
        Replica newest = all.stream()
                .max(Comparator.comparingLong(Replica::storeRevision))
                .orElse(own);
        return own.storeRevision() < newest.storeRevision() && !isSame(own, newest) ? Verdict.STALE : Verdict.NEWEST;
    }

    private static boolean isSame(Replica one, Replica other) {
        return one.node().map(KeyNode::modRevision).equals(other.node().map(KeyNode::modRevision))
                && one.node().flatMap(KeyNode::value).equals(other.node().flatMap(KeyNode::value));
    }
}
