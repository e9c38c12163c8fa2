package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.NoRoomException;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.raft.log.AppliedIndexFile;
import io.e3fx.node.raft.log.SnapshotFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries to the {@link State}. Ratis' one apply thread is the only writer; any thread may read {@link
 * #applied()}.
 */
final class ReplicatedState extends BaseStateMachine {
    private static final Logger log = LoggerFactory.getLogger(ReplicatedState.class);
    private static final CompletableFuture<Message> NOTHING = CompletableFuture.completedFuture(Message.EMPTY);

    private final SnapshotFiles snapshots;
    private final AppliedIndexFile appliedIndex;
    private final SnapshotSchedule schedule;
    private final Heap heap;
    private final StateListener listener;
    private final Observer observer;
    private final ExecutorService snapshotWriter = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("snapshot-writer").factory());
    private final AtomicBoolean writing = new AtomicBoolean();
    private final AtomicLong finishedIndex = new AtomicLong(RaftLog.INVALID_LOG_INDEX);

    private final AppliedWaits waits = new AppliedWaits();
    private final LogThread logThread = new LogThread();

    private volatile Applied applied;

    /** The Raft index of the newest entry in the state. Written and read by the apply thread, and before it begins. */
    private long newestIndex = RaftLog.INVALID_LOG_INDEX;

    /** The Raft index of the newest snapshot from a leader. Written and read by the apply thread. */
    private long installedIndex = RaftLog.INVALID_LOG_INDEX;

    /** Hears of this member's own batches and of its life. Called on Ratis' threads: must not block. */
    interface Observer {
        /** A batch of any member was applied; no outcomes when it had been applied before. */
        void batchApplied(Batch batch, List<?> outcomes, Applied applied);

        /** Applying an entry to the state took this long. */
        void entryApplied(Duration took);

        /** The state was replaced by another member's snapshot. */
        void stateReplaced(Applied applied);

        /** A snapshot of this member is on the disk. On the snapshot writer's thread. */
        void snapshotTaken(Duration took);

        /** Another member leads, or none. */
        void leaderChanged(Optional<MemberId> leader);

        /** No entry is applied any more: this member was closed, or Ratis met an error that it does not report. */
        void stopped();

        /** This member cannot go on: its log or its state failed. */
        void failed(String what, Throwable cause);
    }

    ReplicatedState(
            State founding,
            SnapshotFiles snapshots,
            AppliedIndexFile appliedIndex,
            SnapshotSchedule schedule,
            Heap heap,
            StateListener listener,
            Observer observer) {
        this.snapshots = snapshots;
        this.appliedIndex = appliedIndex;
        this.schedule = schedule;
        this.heap = heap;
        this.listener = listener;
        this.observer = observer;
        this.applied = new Applied(founding, 0, 0);
    }

    Applied applied() {
        return applied;
    }

    /** Completes with a state that has this entry and all before it. The caller bounds the time. */
    CompletableFuture<Applied> appliedUpTo(long raftIndex) {
        return waits.await(raftIndex, this::applied);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        getLifeCycle().startAndTransition(this::loadSnapshot);
    }

    /**
     * Prepares for another member's snapshot, which has arrived whole and is about to replace ours. When this fails, Ratis
     * leaves the state machine paused, and calls again for the next snapshot.
     */
    @Override
    public void pause() {
        try {
            snapshots.forceArrived();
            appliedIndex.reset();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot fsync the leader's snapshot", e);
        }
        if (getLifeCycleState() != LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    /** Reads another member's snapshot, which has replaced ours. */
    @Override
    public void reinitialize() {
        try {
            getLifeCycle().startAndTransition(this::loadSnapshot);
        } catch (Exception e) {
            observer.failed("cannot read the leader's snapshot", e);
            return;
        }
        installedIndex = applied.raftIndex();
        log.info(
                "snapshot installed raftIndex={} etcdIndex={}",
                applied.raftIndex(),
                applied.state().v2().store().etcdIndex());
        observer.stateReplaced(applied);
        waits.reached(applied);
    }

    private void loadSnapshot() throws IOException {
        Optional<Applied> newest = snapshots.readNewest(heap);
        if (newest.isPresent()) {
            applied = newest.get();
            newestIndex = applied.raftIndex();
            schedule.begin();
            warnOfLittleRoom(applied.state().bytes());
            setLastAppliedTermIndex(TermIndex.valueOf(applied.raftTerm(), applied.raftIndex()));
        }
        listener.replaced(applied);
    }

    private void warnOfLittleRoom(long keyBytes) {
        if (keyBytes > heap.roomForKeys()) {
            log.warn(
                    "the keys use {} bytes, and this heap limits them to {}: the cluster rejects more"
                            + " data until keys are deleted or this member is restarted with more heap (e3fx up"
                            + " --memory, or -Xmx)",
                    keyBytes,
                    heap.roomForKeys());
        }
    }

    @Override
    public DataApi data() {
        return logThread;
    }

    @Override
    public SnapshotFiles getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        try {
            ByteString data = entry.getStateMachineLogEntry().getLogData();
            Batch batch = BatchCodec.decode(data.newInput());
            apply(batch, entry.getIndex(), entry.getTerm());
            schedule.applied(batch.commands().size(), data.size());
        } catch (NoRoomException | RuntimeException e) {
            // A member that is down is better than one that differs.
            observer.failed("cannot apply Raft log entry " + entry.getIndex(), e);
            return CompletableFuture.failedFuture(e);
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return NOTHING;
    }

    private void apply(Batch batch, long raftIndex, long raftTerm) throws NoRoomException {
        advance(raftIndex);
        long startNanos = System.nanoTime();
        State.BatchTransition transition = applied.state().apply(batch);
        observer.entryApplied(Duration.ofNanos(System.nanoTime() - startNanos));
        heap.checkFor(transition.next().bytes());
        applied = new Applied(transition.next(), raftIndex, raftTerm);
        listener.changed(
                applied, StateListener.Changes.of(batch.commands(), transition.outcomes(), transition.applied()));
        observer.batchApplied(batch, transition.outcomes(), applied);
        waits.reached(applied);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        try {
            advance(index);
        } catch (IllegalStateException e) {
            observer.failed("cannot apply Raft log entry " + index, e);
            throw e;
        }
        applied = new Applied(applied.state(), index, term);
        waits.reached(applied);
    }

    /** Notes an entry. Ratis passes every entry, one after the other. */
    private void advance(long raftIndex) {
        if (raftIndex != newestIndex + 1) {
            throw new IllegalStateException(
                    "the state machine is at entry " + newestIndex + ", and the entries after it are missing");
        }
        newestIndex = raftIndex;
        appliedIndex.advance(raftIndex);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
        observer.leaderChanged(Optional.ofNullable(leader).flatMap(peer -> MemberId.parse(peer.toString())));
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        if (!logThread.isInterrupted()) {
            observer.failed("cannot write the Raft log", cause);
        }
    }

    /**
     * Hands the state to the writer if a snapshot is due, and returns the Raft index of the one that was finished since the
     * last call. Ratis asks again with every entry until the answer is new enough.
     */
    @Override
    public long takeSnapshot() {
        long finished = finishedIndex.getAndSet(RaftLog.INVALID_LOG_INDEX);
        if (finished <= installedIndex) {
            // A leader's snapshot came meanwhile; it is newer, and Ratis counts from it.
            finished = RaftLog.INVALID_LOG_INDEX;
        }
        if (finished == RaftLog.INVALID_LOG_INDEX
                && schedule.isDue(newestBytes())
                && writing.compareAndSet(false, true)) {
            schedule.begin();
            snapshotWriter.execute(() -> {
                try {
                    var _ = write();
                } catch (IOException _) {
                    // The observer has heard of it; Ratis asks again.
                } finally {
                    writing.set(false);
                }
            });
        }
        return finished;
    }

    private long newestBytes() {
        SnapshotInfo newest = snapshots.getLatestSnapshot();
        return newest == null ? 0 : newest.getFiles().getFirst().getFileSize();
    }

    /** See {@link Administration#takeSnapshot}. Ratis learns of the snapshot when it asks for the next one. */
    CompletableFuture<Administration.Snapshot> snapshotNow() {
        CompletableFuture<Administration.Snapshot> result = new CompletableFuture<>();
        try {
            snapshotWriter.execute(() -> {
                try {
                    result.complete(write());
                } catch (IOException e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new NotPossibleException("this member is stopping"));
        }
        return result;
    }

    /** On the writer's thread. */
    private Administration.Snapshot write() throws IOException {
        Applied snapshot = applied;
        long startNanos = System.nanoTime();
        try {
            Path file = snapshots.write(snapshot);
            Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
            finishedIndex.set(snapshot.raftIndex());
            log.info(
                    "snapshot taken raftIndex={} etcdIndex={}",
                    snapshot.raftIndex(),
                    snapshot.state().v2().store().etcdIndex());
            observer.snapshotTaken(took);
            return new Administration.Snapshot(snapshot.raftIndex(), file);
        } catch (IOException e) {
            log.warn("snapshot failed raftIndex={}: {}", snapshot.raftIndex(), e.toString());
            throw e;
        }
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        return NOTHING;
    }

    /** Stops applying, and writes a last snapshot where that shortens the next start. Ratis closes the log after it. */
    @Override
    public void close() {
        observer.stopped();
        if (schedule.isDueAtTheEnd(newestBytes())) {
            var _ = snapshotNow();
        }
        snapshotWriter.close();
        logThread.endIfIdle();
    }
}
