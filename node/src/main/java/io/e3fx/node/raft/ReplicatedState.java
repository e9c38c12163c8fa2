package io.e3fx.node.raft;

import io.e3fx.files.Folders;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.InsufficientHeapException;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.raft.log.AppliedIndexFile;
import io.e3fx.node.raft.log.LogPurge;
import io.e3fx.node.raft.log.SnapshotFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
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
 * Applies committed entries to the {@link State}. Ratis' one apply thread is the only writer; any thread may read
 * {@link #applied()}.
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

    /** Keeps {@link #reclaimDisk} from purging the log while a leader's snapshot replaces it. */
    private final Object installation = new Object();

    private volatile Applied applied;

    /** The index of the last applied entry. Confined to the apply thread after initialization. */
    private long newestIndex = RaftLog.INVALID_LOG_INDEX;

    /** The Raft index of the newest snapshot from a leader. Written and read by the apply thread. */
    private long installedIndex = RaftLog.INVALID_LOG_INDEX;

    /** Notified of applied batches and lifecycle events. Called on Ratis's threads; must not block. */
    interface Observer {
        /**
         * Called for each applied batch, whichever member proposed it. {@code outcomes} is empty if the batch is a
         * duplicate.
         */
        void batchApplied(Batch batch, List<?> outcomes, Applied applied);

        void entryApplied(Duration took);

        /** The state was replaced by another member's snapshot. */
        void stateReplaced(Applied applied);

        /** Called on the snapshot writer thread once a local snapshot is on disk. */
        void snapshotTaken(Duration took);

        void leaderChanged(Optional<MemberId> leader);

        /** Called when the state machine stops, on shutdown or after an error that Ratis does not report. */
        void stopped();

        /** Called on a fatal error in the log or the state machine. */
        void failed(String what, Throwable cause);
    }

    ReplicatedState(
            State initial,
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
        this.applied = new Applied(initial, 0, 0);
    }

    Applied applied() {
        return applied;
    }

    /** Completes with a state that includes the entry at {@code raftIndex}. The caller must apply a timeout. */
    CompletableFuture<Applied> awaitApplied(long raftIndex) {
        return waits.await(raftIndex, this::applied);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        getLifeCycle().startAndTransition(this::loadSnapshot);
    }

    /**
     * Prepares to install a snapshot that has been fully received from the leader. The state machine may already be
     * paused, because Ratis leaves it paused when an installation fails.
     */
    @Override
    public void pause() {
        try {
            snapshots.syncReceived();
            appliedIndex.reset();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot fsync the leader's snapshot", e);
        }
        synchronized (installation) {
            if (getLifeCycleState() != LifeCycle.State.PAUSED) {
                getLifeCycle().transition(LifeCycle.State.PAUSING);
                getLifeCycle().transition(LifeCycle.State.PAUSED);
            }
        }
    }

    /** Loads the leader's snapshot, after Ratis has installed it in place of this member's snapshots. */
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
            schedule.reset();
            warnIfOverCapacity(applied.state().bytes());
            setLastAppliedTermIndex(TermIndex.valueOf(applied.raftTerm(), applied.raftIndex()));
        }
        listener.replaced(applied);
    }

    private void warnIfOverCapacity(long keyBytes) {
        if (keyBytes > heap.keyCapacityBytes()) {
            log.warn(
                    "the keys use {} bytes, and this heap limits them to {}: the cluster rejects more"
                            + " data until keys are deleted or this member is restarted with more heap (e3fx up"
                            + " --memory, or -Xmx)",
                    keyBytes,
                    heap.keyCapacityBytes());
        }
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
        } catch (InsufficientHeapException | RuntimeException e) {
            // Stop the member. If it skipped the entry, its state would diverge from the other members'.
            observer.failed("cannot apply Raft log entry " + entry.getIndex(), e);
            return CompletableFuture.failedFuture(e);
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return NOTHING;
    }

    private void apply(Batch batch, long raftIndex, long raftTerm) throws InsufficientHeapException {
        advance(raftIndex);
        long startNanos = System.nanoTime();
        State.BatchTransition transition = applied.state().apply(batch);
        observer.entryApplied(Duration.ofNanos(System.nanoTime() - startNanos));
        heap.checkKeysFit(transition.next().bytes());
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

    /** Records an applied entry. Ratis must deliver every entry, in order. */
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
        observer.failed("cannot write the Raft log", cause);
    }

    /**
     * Starts a background snapshot if one is due, and does not wait for it. Returns the index of a snapshot that has
     * finished since the last call, if any. Ratis keeps calling this after every entry until it gets a recent index, so
     * a later call reports the new snapshot.
     */
    @Override
    public long takeSnapshot() {
        long finished = finishedIndex.getAndSet(RaftLog.INVALID_LOG_INDEX);
        if (finished <= installedIndex) {
            // Do not report a local snapshot that is older than the one Ratis has installed from the leader.
            finished = RaftLog.INVALID_LOG_INDEX;
        }
        if (finished == RaftLog.INVALID_LOG_INDEX
                && schedule.isDue(latestSnapshotBytes())
                && writing.compareAndSet(false, true)) {
            schedule.reset();
            snapshotWriter.execute(() -> {
                try {
                    var _ = write(snapshots::writeIfSpaceRemains);
                } catch (IOException _) {
                    // The failure is already logged, and Ratis will request another snapshot.
                } finally {
                    writing.set(false);
                }
            });
        }
        return finished;
    }

    private long latestSnapshotBytes() {
        SnapshotInfo newest = snapshots.getLatestSnapshot();
        return newest == null ? 0 : newest.getFiles().getFirst().getFileSize();
    }

    /**
     * Implements {@link Administration#takeSnapshot}. Ratis is not notified at once; it learns of the snapshot the next
     * time it calls {@link #takeSnapshot()}.
     */
    CompletableFuture<Administration.Snapshot> snapshotNow() {
        return onSnapshotWriter(() -> write(snapshots::write));
    }

    /** Implements {@link Administration#reclaimDisk}. Deletes only what a durable snapshot replaces. */
    CompletableFuture<Administration.Reclaimed> reclaimDisk(RaftLog raftLog, Path logFolder) {
        return onSnapshotWriter(() -> {
            long bytesBefore = snapshots.sizeBytes() + Folders.sizeBytes(logFolder);
            Optional<Administration.Snapshot> written = replaceFiles(raftLog, logFolder);
            return new Administration.Reclaimed(
                    written, snapshots.sizeBytes() + Folders.sizeBytes(logFolder) < bytesBefore);
        });
    }

    private Optional<Administration.Snapshot> replaceFiles(RaftLog raftLog, Path logFolder) throws IOException {
        // On a nearly full disk, this makes space for the new snapshot.
        snapshots.deleteOlder();
        if (AppliedCodec.sizeBytes(applied) > latestSnapshotBytes() + Folders.sizeBytes(logFolder)) {
            deleteBefore(snapshots.newestEntry().getIndex(), raftLog);
            return Optional.empty();
        }
        Administration.Snapshot written = write(snapshots::write);
        deleteBefore(written.raftIndex(), raftLog);
        return Optional.of(written);
    }

    private void deleteBefore(long snapshotIndex, RaftLog raftLog) throws IOException {
        if (snapshotIndex <= 0) {
            return;
        }
        synchronized (installation) {
            boolean isInstalling = getLifeCycleState() != LifeCycle.State.RUNNING;
            if (isInstalling || snapshots.newestEntry().getIndex() != snapshotIndex) {
                throw new IOException("a snapshot from the leader is replacing this member's files");
            }
            snapshots.deleteOlder();
            LogPurge.before(snapshotIndex, raftLog);
        }
        log.info("deleted the snapshots and the log before raftIndex={}", snapshotIndex);
    }

    private <T> CompletableFuture<T> onSnapshotWriter(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            snapshotWriter.execute(() -> {
                try {
                    result.complete(task.call());
                } catch (Exception e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new NotPossibleException("this member is stopping"));
        }
        return result;
    }

    private interface SnapshotWrite {
        Path write(Applied applied) throws IOException;
    }

    /** Writes a snapshot of the current state. Runs on the snapshot writer thread. */
    private Administration.Snapshot write(SnapshotWrite files) throws IOException {
        Applied snapshot = applied;
        long startNanos = System.nanoTime();
        try {
            Path file = files.write(snapshot);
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

    /**
     * Stops applying entries, and writes a final snapshot if that would shorten the next startup. Ratis closes the log
     * afterwards.
     */
    @Override
    public void close() {
        observer.stopped();
        if (schedule.isDueOnStop(latestSnapshotBytes())) {
            var _ = onSnapshotWriter(() -> write(snapshots::writeIfSpaceRemains));
        }
        snapshotWriter.close();
    }
}
