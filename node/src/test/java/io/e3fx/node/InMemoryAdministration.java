package io.e3fx.node;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.RaftDetails;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A fake {@code Administration} of a single member. Every operation succeeds unless a failure is injected. */
public final class InMemoryAdministration implements Administration {
    public static final MemberId FOLLOWER = new MemberId(0xabc);

    /** The backslash needs an escape in JSON, and is valid in a path on every system. */
    public static final Snapshot SNAPSHOT = new Snapshot(5, Path.of("m1.etcd\\a.snap"));

    private final Consensus consensus;
    private volatile Optional<Exception> failure = Optional.empty();
    private volatile Optional<MemberId> madeLeader = Optional.empty();

    public InMemoryAdministration(Consensus consensus) {
        this.consensus = consensus;
    }

    /** Makes all later changes fail. */
    public void failWith(Exception newFailure) {
        failure = Optional.of(newFailure);
    }

    /** Returns the target of the last leadership transfer. */
    public Optional<MemberId> madeLeader() {
        return madeLeader;
    }

    @Override
    public RaftDetails details() {
        return new RaftDetails(
                new RaftDetails.Log(1, 12, 11, 10, consensus.applied().raftIndex(), 5),
                new RaftDetails.Proposals(3, 4),
                2,
                List.of(new RaftDetails.Follower(FOLLOWER, 13, 12, Duration.ofMillis(7))));
    }

    @Override
    public CompletableFuture<Leadership> makeLeader(MemberId member) {
        madeLeader = Optional.of(member);
        return failure.<CompletableFuture<Leadership>>map(CompletableFuture::failedFuture)
                .orElseGet(() -> CompletableFuture.completedFuture(consensus.leadership()));
    }

    @Override
    public CompletableFuture<Snapshot> takeSnapshot() {
        return failure.<CompletableFuture<Snapshot>>map(CompletableFuture::failedFuture)
                .orElseGet(() -> CompletableFuture.completedFuture(SNAPSHOT));
    }

    @Override
    public CompletableFuture<Reclaimed> reclaimDisk() {
        return takeSnapshot().thenApply(snapshot -> new Reclaimed(Optional.of(snapshot), false));
    }
}
