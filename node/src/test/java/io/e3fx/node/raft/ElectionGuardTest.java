package io.e3fx.node.raft;

import static io.e3fx.node.raft.RaftCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stalls the election thread of a real member. No election timeout elapses, so the test starts each election. */
@Timeout(60)
class ElectionGuardTest {
    private RaftCluster cluster;
    private Division candidate;
    private Division voter;
    private long laterTerm;

    /** The former leader campaigns, because its follower grants it both the pre-vote and the vote. */
    @BeforeEach
    void deposeLeader(@TempDir Path folder) throws Exception {
        cluster = RaftCluster.withStableLeader(folder, 2, 1_000_000);
        cluster.startAll();
        cluster.awaitFormatUpgrade();
        candidate = cluster.division(cluster.leader());
        voter = cluster.division(cluster.follower());
        long term = candidate.getInfo().getCurrentTerm();
        laterTerm = term + 5;
        follow(term);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    @Tag("extended")
    void lateWinnerDoesNotLeadLaterTerm() throws Exception {
        try (Hold firstVote = new Hold();
                Hold secondVote = new Hold()) {
            firstVote.lock(voter);
            campaign(Start.WITHOUT_PRE_VOTE);
            await("the candidate waits for the vote", () -> voteCounter().isPresent());
            Thread winner = voteCounter().orElseThrow();
            synchronized (candidate) {
                firstVote.release();
                await("the winner is about to lead", () -> waitsForCandidateLock(winner));
                secondVote.lock(voter);
                follow(laterTerm);
                campaign(Start.WITHOUT_PRE_VOTE);
            }
            winner.join();

            assertThat(candidate.getInfo().getCurrentRole()).isEqualTo(RaftPeerRole.CANDIDATE);
        }
        await("the second election succeeds", candidate.getInfo()::isLeaderReady);
        assertThat(candidate.getInfo().getCurrentTerm()).isEqualTo(laterTerm + 1);
    }

    /** Runs by default, because another Ratis could silently omit the callback that installs the guard. */
    @Test
    void ownVoteDoesNotOverwriteLaterVote() throws Exception {
        FutureTask<RequestVoteReplyProto> vote =
                new FutureTask<>(() -> candidate.getRaftServer().requestVote(laterVoteRequest()));
        RaftLog log = candidate.getRaftLog();
        try (Hold ownVote = new Hold()) {
            holdNextTermWrite(log, ownVote);
            campaign(Start.WITH_PRE_VOTE);
            ownVote.reached.get();
            Thread voting = Thread.ofPlatform().daemon().start(vote);
            await(
                    "the later vote waits or is stored",
                    () -> waitsForCandidateLock(voting) || stored().getTerm() == laterTerm);
        } finally {
            replaceLog(log);
        }

        assertThat(vote.get().getServerReply().getSuccess()).isTrue();
        assertThat(stored()).isEqualTo(RaftStorageMetadata.valueOf(laterTerm, voter.getId()));
    }

    private RequestVoteRequestProto laterVoteRequest() {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(voter.getId().toByteString())
                        .setReplyId(candidate.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                candidate.getGroup().getGroupId())))
                .setCandidateTerm(laterTerm)
                .setCandidateLastEntry(TermIndex.valueOf(laterTerm - 1, 100).toProto())
                .build();
    }

    private RaftStorageMetadata stored() {
        try {
            return candidate.getRaftStorage().getMetadataFile().getMetadata();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the candidate's election thread, if it is waiting for votes. */
    private Optional<Thread> voteCounter() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread ->
                        candidate.getThreadGroup().equals(thread.getKey().getThreadGroup()))
                .filter(thread -> Stream.of(thread.getValue())
                        .anyMatch(frame -> frame.getMethodName().equals("waitForResults")))
                .map(Map.Entry::getKey)
                .findAny();
    }

    private boolean waitsForCandidateLock(Thread thread) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        LockInfo lock = info == null ? null : info.getLockInfo();
        return lock != null && lock.getIdentityHashCode() == System.identityHashCode(candidate);
    }

    private void holdNextTermWrite(RaftLog log, Hold hold) throws ReflectiveOperationException {
        InvocationHandler holding = (_, method, arguments) -> {
            if (method.getName().equals("persistMetadata")) {
                hold.blockFirstCaller();
            }
            return method.invoke(log, arguments);
        };
        replaceLog(Proxy.newProxyInstance(RaftLog.class.getClassLoader(), new Class<?>[] {RaftLog.class}, holding));
    }

    private void replaceLog(Object log) throws ReflectiveOperationException {
        Object state = field(candidate.getClass(), "state").get(candidate);
        Object supplier = field(state.getClass(), "log").get(state);
        field(supplier.getClass().getSuperclass(), "value").set(supplier, log);
    }

    private void follow(long term) throws ReflectiveOperationException {
        method("changeToFollowerAndPersistMetadata", long.class, boolean.class, Object.class)
                .invoke(candidate, term, false, "test");
    }

    private void campaign(Start start) throws ReflectiveOperationException {
        method("changeToCandidate", boolean.class).invoke(candidate, start == Start.WITHOUT_PRE_VOTE);
    }

    private Method method(String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = candidate.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private enum Start {
        WITH_PRE_VOTE,
        WITHOUT_PRE_VOTE
    }

    /** Blocks one thread until it is released. */
    private static final class Hold implements AutoCloseable {
        private final CompletableFuture<Void> reached = new CompletableFuture<>();
        private final CompletableFuture<Void> released = new CompletableFuture<>();

        void blockFirstCaller() {
            if (reached.complete(null)) {
                released.join();
            }
        }

        /** Holds the member's lock on another thread, so that the member cannot vote. */
        void lock(Division member) throws Exception {
            Thread.ofPlatform().daemon().start(() -> {
                synchronized (member) {
                    blockFirstCaller();
                }
            });
            reached.get();
        }

        void release() {
            released.complete(null);
        }

        @Override
        public void close() {
            release();
        }
    }
}
