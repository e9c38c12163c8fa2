package io.e3fx.keyspace.tree.guard;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.Versioned;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.ValueSample;
import io.e3fx.client.v3.ValueSample.Outcome;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.messages.LeaseRevokeRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Blocks key writes once it has seen a value that Kubernetes stored. It looks for such values in a sample of the
 * keyspace, in watch events, in single-key reads, and among the neighbors of a key that is about to be written.
 * Maintenance and changes to users and roles are not blocked. Thread-safe.
 */
public final class KubernetesGuard {

    public enum State {
        /** No Kubernetes value has been seen. */
        IDLE,
        GUARDING,
        /** The user has allowed changes. */
        LIFTED
    }

    /** Creates a search that reads a bounded sample of the cluster's values. */
    @FunctionalInterface
    public interface Sampler {
        ValueSample within(ValueSample.Bounds bounds);
    }

    private static final ValueSample.Bounds KEYSPACE = new ValueSample.Bounds(32, 24);
    private static final ValueSample.Bounds DELETED_DIRECTORY = new ValueSample.Bounds(256, 40);
    private static final ValueSample.Bounds ONE_PAGE = new ValueSample.Bounds(8, 1);
    private static final int MAX_PARENTS = 8;

    /** The prefixes to check when the keyspace is too large to sample completely. */
    private static final List<TreePath> USUAL_PREFIXES =
            List.of(TreePath.of("/registry"), TreePath.of("/kubernetes.io"));

    private final Optional<Sampler> sampler;
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    private final AtomicBoolean needsSample = new AtomicBoolean(true);
    private final Lock sampling = new ReentrantLock();
    private final Runnable onChange;
    private volatile boolean hasSeenAll;

    /**
     * Creates the guard without sending any requests.
     *
     * @param sampler absent for a keyspace that needs no guard
     * @param onChange called, on any thread, when the state has changed
     */
    public KubernetesGuard(Optional<Sampler> sampler, Runnable onChange) {
        this.sampler = sampler;
        this.onChange = onChange;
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

    /** Starts guarding if the entry holds a Kubernetes value. Does not block. */
    public void observe(Versioned node) {
        if (isSearching()
                && node.value().filter(KubernetesValues::isStoredByKubernetes).isPresent()) {
            change(State.IDLE, State.GUARDING);
        }
    }

    /**
     * Makes the next check sample the keyspace again. Call this when the watch may have missed changes. Does not block.
     */
    public void invalidateSample() {
        needsSample.set(true);
    }

    /**
     * Makes each check look at the neighbors of the written keys, even in a small keyspace. Call this while the watch
     * covers only some keys. Does not block.
     */
    public void distrustSample() {
        hasSeenAll = false;
    }

    /**
     * Throws if the cluster holds protected Kubernetes data, or if the search for such data fails. Blocks.
     *
     * @param keys the keys that will be written
     * @param directories the directories that will be deleted with their contents
     */
    public void check(List<TreePath> keys, List<TreePath> directories) throws EtcdException {
        try {
            sampleKeyspace();
            if (!hasSeenAll) {
                sampleEach(
                        keys.stream()
                                .map(TreePath::parent)
                                .distinct()
                                .limit(MAX_PARENTS)
                                .toList(),
                        ONE_PAGE);
            }
            sampleEach(directories, DELETED_DIRECTORY);
        } catch (EtcdException failure) {
            throw state() == State.GUARDING ? new RejectedException(EtcdError.readOnly()) : failure;
        } catch (InterruptedException _) {
            // The interrupt came before the write was sent, so report a definite failure instead of an unknown outcome.
            Thread.currentThread().interrupt();
            throw new ClientException(Reason.UNREACHABLE, "interrupted");
        }
        if (state() == State.GUARDING) {
            throw new RejectedException(EtcdError.readOnly());
        }
    }

    /** Samples the keyspace now, so that the next check need not. That check repeats a sample that failed. Blocks. */
    public void prepare() throws InterruptedException {
        try {
            sampleKeyspace();
        } catch (EtcdException _) {
            // The check reports the failure if it recurs.
        }
    }

    /** Throws if the request may change protected keys. Blocks. */
    public void check(ApiRequest request) throws EtcdException {
        if (request instanceof ApiRequest.Unparsed) {
            check(List.of(), List.of());
        } else if (request instanceof ApiRequest.V3(GatewayCall call)) {
            List<GatewayCall.KeyWrite> writes = GatewayCall.writes(call.message());
            if (!writes.isEmpty() || call.message() instanceof LeaseRevokeRequest) {
                check(List.of(), parents(writes));
            }
        }
    }

    /** Returns a wrapper of {@code keys} that has this guard check every write before it is sent. */
    public KeyAccess guard(KeyAccess keys) {
        return sampler.isEmpty() ? keys : new GuardedKeys(keys, this, false);
    }

    /**
     * Returns the parent directory of each written key. A key may be the start of a range that also covers its
     * siblings, so the guard checks the whole directory.
     */
    private static List<TreePath> parents(List<GatewayCall.KeyWrite> writes) {
        return writes.stream()
                .filter(write -> !write.from().isEmpty())
                .map(write -> TreePath.of(write.key().bytes(), TreePath.SLASH).parent())
                .distinct()
                .limit(MAX_PARENTS)
                .toList();
    }

    /**
     * Searches a sample of the keyspace for Kubernetes values, if a new sample is needed. If another thread is already
     * sampling, waits for it to finish.
     */
    private void sampleKeyspace() throws EtcdException, InterruptedException {
        sampling.lockInterruptibly();
        boolean isDone = false;
        try {
            if (isSearching() && needsSample.getAndSet(false)) {
                hasSeenAll = false;
                if (sample(TreePath.ROOT, KEYSPACE) == Outcome.ABSENT) {
                    hasSeenAll = true;
                } else {
                    sampleEach(USUAL_PREFIXES, ONE_PAGE);
                }
            }
            isDone = true;
        } finally {
            if (!isDone) {
                needsSample.set(true);
            }
            sampling.unlock();
        }
    }

    private void sampleEach(List<TreePath> directories, ValueSample.Bounds bounds)
            throws EtcdException, InterruptedException {
        if (isSearching()
                && sampler.orElseThrow()
                        .within(bounds)
                        .findInAny(
                                directories.stream().map(TreePath::prefix).toList(),
                                KubernetesValues::isStoredByKubernetes)) {
            change(State.IDLE, State.GUARDING);
        }
    }

    private Outcome sample(TreePath directory, ValueSample.Bounds bounds) throws EtcdException, InterruptedException {
        Outcome result =
                sampler.orElseThrow().within(bounds).find(directory.prefix(), KubernetesValues::isStoredByKubernetes);
        if (result == Outcome.FOUND) {
            change(State.IDLE, State.GUARDING);
        }
        return result;
    }

    private boolean isSearching() {
        return sampler.isPresent() && state() == State.IDLE;
    }

    private void change(State from, State to) {
        if (state.compareAndSet(from, to)) {
            onChange.run();
        }
    }
}
