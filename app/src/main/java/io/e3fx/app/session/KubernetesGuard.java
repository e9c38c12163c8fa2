package io.e3fx.app.session;

import io.e3fx.app.kubernetes.KubernetesObject;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.http.RawRequest;
import io.e3fx.launcher.client.v3.ValueSample;
import io.e3fx.launcher.client.v3.ValueSample.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * Blocks writes to keys once a value shows that Kubernetes uses the cluster. Inspects a sample of the keyspace, the
 * values from the watch and from point reads, and the neighbors of a key before it is written. Does not apply to
 * maintenance or accounts. Thread-safe.
 */
public final class KubernetesGuard {

    public enum State {
        /** No Kubernetes value has been seen. */
        IDLE,
        GUARDING,
        /** The user has allowed changes. */
        LIFTED
    }

    private static final ValueSample.Bounds KEYSPACE = new ValueSample.Bounds(32, 24);
    private static final ValueSample.Bounds DELETED_DIRECTORY = new ValueSample.Bounds(256, 40);
    private static final ValueSample.Bounds ONE_PAGE = new ValueSample.Bounds(8, 1);
    private static final int MAX_PARENTS = 8;

    /** Where to look if the keyspace is too large for its sample. */
    private static final List<Key> USUAL_PREFIXES = List.of(Key.of("/registry"), Key.of("/kubernetes.io"));

    /** The gateway's writes that cannot change a key. */
    private static final Pattern KEYLESS =
            Pattern.compile("/v2/.*|/v3\\w*/(maintenance/.*|auth/.*|cluster/.*|kv/compaction|lease/(grant|keepalive))");

    private static final Pattern REQUEST_KEY = Pattern.compile("\"key\"\\s*:\\s*\"([^\"]+)\"");
    private static final Problem BLOCKED = new Problem.Refused(EtcdError.READ_ONLY);

    private final Optional<Revisions> revisions;
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    private final AtomicBoolean needsSample = new AtomicBoolean(true);
    private final Lock sampling = new ReentrantLock();
    private final Runnable changed;
    private volatile boolean hasSeenAll;

    /**
     * Sends no requests yet.
     *
     * @param revisions absent for a keyspace that needs no guard
     * @param changed called, on any thread, when the state has changed
     */
    public KubernetesGuard(Optional<Revisions> revisions, Runnable changed) {
        this.revisions = revisions;
        this.changed = changed;
    }

    public State state() {
        return state.get();
    }

    /** Allows changes until {@link #reinstate}. */
    public void lift() {
        change(State.GUARDING, State.LIFTED);
    }

    /** Blocks changes again. */
    public void reinstate() {
        change(State.LIFTED, State.GUARDING);
    }

    /** Checks whether the key holds a Kubernetes value. Does not block. */
    public void observe(KeyNode node) {
        if (isSearching()
                && node.value().filter(KubernetesObject::isStoredByKubernetes).isPresent()) {
            change(State.IDLE, State.GUARDING);
        }
    }

    /** Discards the sample of the keyspace, because the watch may have missed changes. Does not block. */
    public void forgetSample() {
        needsSample.set(true);
    }

    /**
     * Why keys may not be changed; absent if they may. Blocks, and fails if the cluster cannot be sampled.
     *
     * @param keys that will be written
     * @param directories that will be deleted with their contents
     */
    public Optional<Problem> check(List<Key> keys, List<Key> directories) {
        try {
            Optional<Problem> failure = sampleKeyspace();
            List<Key> parents = hasSeenAll
                    ? List.of()
                    : keys.stream()
                            .map(Key::parent)
                            .distinct()
                            .limit(MAX_PARENTS)
                            .toList();
            failure = failure.isPresent() ? failure : sampleEach(parents, ONE_PAGE);
            failure = failure.isPresent() ? failure : sampleEach(directories, DELETED_DIRECTORY);
            return state() == State.GUARDING ? Optional.of(BLOCKED) : failure;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.of(new Problem.Unreachable("interrupted"));
        }
    }

    /** Wraps the keys so that every write is checked first. */
    public KeyAccess guard(KeyAccess keys) {
        return revisions.isEmpty() ? keys : new GuardedKeys(keys, this, false);
    }

    /** Wraps the sender so that requests that may change keys are checked first. */
    public RawRequests guard(RawRequests sender) {
        return request -> (request.isRead() || KEYLESS.matcher(request.path()).matches()
                        ? Optional.<Problem>empty()
                        : check(List.of(), directoriesNamedIn(request)))
                .<RunResult>map(RunResult.NotAnswered::new)
                .orElseGet(() -> sender.run(request));
    }

    /** A key of a request may begin a range, so its whole directory counts. */
    private static List<Key> directoriesNamedIn(RawRequest request) {
        List<Key> directories = new ArrayList<>();
        REQUEST_KEY
                .matcher(request.bodyText().orElse(""))
                .results()
                .limit(MAX_PARENTS)
                .forEach(found -> {
                    try {
                        directories.add(Key.of(Bytes.ofBase64(found.group(1)), Key.SLASH)
                                .parent());
                    } catch (IllegalArgumentException _) {
                        // The cluster rejects the request.
                    }
                });
        return directories.stream().distinct().toList();
    }

    /** A write waits for a sample that is in progress. */
    private Optional<Problem> sampleKeyspace() throws InterruptedException {
        sampling.lockInterruptibly();
        boolean isDone = false;
        try {
            Optional<Problem> failure = Optional.empty();
            if (isSearching() && needsSample.getAndSet(false)) {
                Result<Outcome> result = sample(Key.ROOT, KEYSPACE);
                hasSeenAll = result.equals(new Result.Done<>(Outcome.ABSENT));
                if (result instanceof Result.Failed<Outcome>(Problem problem)) {
                    failure = Optional.of(problem);
                } else if (!hasSeenAll) {
                    failure = sampleEach(USUAL_PREFIXES, ONE_PAGE);
                }
            }
            isDone = failure.isEmpty();
            return failure;
        } finally {
            if (!isDone) {
                needsSample.set(true);
            }
            sampling.unlock();
        }
    }

    private Optional<Problem> sampleEach(List<Key> directories, ValueSample.Bounds bounds) throws InterruptedException {
        for (Key directory : directories) {
            if (isSearching() && sample(directory, bounds) instanceof Result.Failed<Outcome>(Problem problem)) {
                return Optional.of(problem);
            }
        }
        return Optional.empty();
    }

    private Result<Outcome> sample(Key directory, ValueSample.Bounds bounds) throws InterruptedException {
        Result<Outcome> result =
                revisions.orElseThrow().sample(directory, bounds, KubernetesObject::isStoredByKubernetes);
        if (result.equals(new Result.Done<>(Outcome.FOUND))) {
            change(State.IDLE, State.GUARDING);
        }
        return result;
    }

    private boolean isSearching() {
        return revisions.isPresent() && state() == State.IDLE;
    }

    private void change(State from, State to) {
        if (state.compareAndSet(from, to)) {
            changed.run();
        }
    }
}
