package io.e3fx.node.raft;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Lets an election change the member's term, vote or role only under the division's lock, and only while it is the
 * member's current election. Ratis 3.3.1 ensures neither, so a stalled election thread could overwrite a later vote, or
 * lead a term that it has not won (docs/contributing/ratis.md). Thread-safe.
 *
 * <p>An election reaches its server through an adapter, which this class wraps. It uses reflection, because Ratis has
 * no API for that. It need not compare terms: whatever else raises the term first ends the election, under the same
 * lock.
 *
 * <p>Since RATIS-1995, {@code LeaderElection.askForVotes} synchronizes on that adapter instead of the server, and
 * {@code changeToLeader} checks only that the server is a candidate. To reproduce the two races, suspend only member
 * X's election thread:
 * <ul>
 * <li>X wins term 2, and stalls before {@code changeToLeader}. Y wins term 3, and commits a write with Z. Y pauses, Z
 *     restarts, and X begins a pre-vote. The old thread resumes, and X leads term 3 too.
 * <li>X begins term 2, and stalls before it persists that. Another thread grants and stores a vote in term 3. The old
 *     thread then stores term 2, so X can vote in term 3 again after a restart.
 * </ul>
 *
 * <p>Vote requests and the directory's fsync run without the lock. Ratis waits for an election's thread only after it
 * has released the lock, so the two cannot deadlock.
 */
final class ElectionGuard implements InvocationHandler {
    /**
     * The adapter's methods that change the term, vote or role. Its {@code shutdown} is not guarded, because it waits
     * for threads that may need the lock.
     */
    private static final Set<String> GUARDED_STEPS = Set.of("initElection", "changeToLeader", "rejected");

    private final RaftServer.Division division;
    private final Object adapter;

    private ElectionGuard(RaftServer.Division division, Object adapter) {
        this.division = division;
        this.adapter = adapter;
    }

    /**
     * Replaces the current election with a guarded copy, unless it is guarded already. Each election thread must call
     * this before its first step. The thread of a replaced election then exits without doing anything.
     */
    static void install(RaftServer.Division division) throws ReflectiveOperationException {
        synchronized (division) {
            AtomicReference<@Nullable Object> current = currentElection(division);
            Object election = current.get();
            if (election == null || read(election, "server") instanceof Proxy) {
                return;
            }
            Object guarded = guardedCopy(division, election);
            call(election, "shutdown");
            // A closing server removes its election without the lock.
            if (current.compareAndSet(election, guarded)) {
                call(guarded, "start");
            }
        }
    }

    /** Copies an election, because its adapter is final. A leadership transfer keeps the term that it has begun. */
    private static Object guardedCopy(RaftServer.Division division, Object election)
            throws ReflectiveOperationException {
        Class<?> adapterType = field(election, "server").getType();
        Object guardedAdapter = Proxy.newProxyInstance(
                adapterType.getClassLoader(),
                new Class<?>[] {adapterType},
                new ElectionGuard(division, read(election, "server")));
        Field firstRound = field(election, "round0");
        Constructor<?> constructor = election.getClass()
                .getDeclaredConstructor(String.class, adapterType, boolean.class, firstRound.getType());
        constructor.setAccessible(true);
        return constructor.newInstance(
                read(election, "name"), guardedAdapter, read(election, "skipPreVote"), firstRound.get(election));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method step, Object @Nullable [] arguments) throws Throwable {
        if (!GUARDED_STEPS.contains(step.getName())) {
            return forward(step, arguments);
        }
        synchronized (division) {
            if (!isCurrent()) {
                // Ratis ignores the failure of an election that has ended, and its thread exits.
                throw new CancellationException("the election has ended");
            }
            return forward(step, arguments);
        }
    }

    private boolean isCurrent() throws ReflectiveOperationException {
        Object election = currentElection(division).get();
        return election != null
                && read(election, "server") instanceof Proxy proxy
                && equals(Proxy.getInvocationHandler(proxy));
    }

    private @Nullable Object forward(Method step, Object @Nullable [] arguments) throws Throwable {
        step.setAccessible(true);
        try {
            return step.invoke(adapter, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    @SuppressWarnings("unchecked") // The element type is private to Ratis.
    private static AtomicReference<@Nullable Object> currentElection(RaftServer.Division division)
            throws ReflectiveOperationException {
        return (AtomicReference<@Nullable Object>) read(read(division, "role"), "leaderElection");
    }

    private static Object read(Object target, String name) throws ReflectiveOperationException {
        return field(target, name).get(target);
    }

    private static Field field(Object target, String name) throws NoSuchFieldException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static void call(Object target, String name) throws ReflectiveOperationException {
        Method method = target.getClass().getDeclaredMethod(name);
        method.setAccessible(true);
        method.invoke(target);
    }
}
