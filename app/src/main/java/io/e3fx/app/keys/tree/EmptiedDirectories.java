package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Finds the shown v3 directories that deletes have emptied, by counting their keys in batches. To save requests, a directory
 * with n keys is counted again only after n deletes. Confined to the FX thread.
 */
public final class EmptiedDirectories {
    /** The pause between two checks. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private static final Duration MIN_RETRY_INTERVAL = Duration.ofSeconds(2);

    /**
     * The result of a check.
     *
     * @param ownKeys the directories that had no keys below them, each with the key of its name, if there is one
     * @param revision the revision at which they were empty
     */
    public record Emptied(Map<TreePath, Optional<KeyEntry>> ownKeys, long revision) {}

    private record Counts(List<KeyValues.Counted> counted, Emptied emptied) {}

    private final LiveReads live;
    private final Reads reads;
    private final Predicate<TreePath> isShown;
    private final BiConsumer<Emptied, List<Event>> done;
    /**
     * A lower bound on the number of keys below each directory: its last count, minus the deletes since that was requested.
     */
    private final Map<TreePath, Long> minKeys = new HashMap<>();

    private final Set<TreePath> doubtful = new LinkedHashSet<>();
    private boolean isPausing;

    /**
     * Creates an instance that has no doubts yet.
     *
     * @param isShown whether the owner shows a path as a directory
     * @param done receives the empty directories, and the changes that have followed their check
     */
    public EmptiedDirectories(LiveReads live, Predicate<TreePath> isShown, BiConsumer<Emptied, List<Event>> done) {
        this.live = live;
        reads = live.reads(Reads.Kind.SHOWN);
        this.isShown = isShown;
        this.done = done;
    }

    /** Records a delete that the watch has reported. Call it once for each, and then {@link #doubtParents}. */
    public void countDelete(TreePath key) {
        if (!minKeys.isEmpty()) {
            key.ancestors().forEach(directory -> minKeys.computeIfPresent(directory, (_, keys) -> keys - 1));
        }
    }

    /** Notes that the directories above a deleted key may be empty. */
    public void doubtParents(TreePath key) {
        key.ancestors().forEach(this::doubt);
    }

    /** Notes that a directory may be empty. */
    public void doubt(TreePath directory) {
        if (!doubtful.contains(directory) && mayBeEmpty(directory)) {
            doubtful.add(directory);
        }
    }

    private boolean mayBeEmpty(TreePath directory) {
        return !directory.isRoot() && minKeys.getOrDefault(directory, 0L) <= 0 && isShown.test(directory);
    }

    /** Forgets the counts and the check in flight, because deletes may have had no event. */
    public void forgetCounts() {
        minKeys.clear();
        reads.cancelAll();
    }

    /** Checks the doubtful directories, now or after the previous check. Call it also about once a second. */
    public void check() {
        if (isPausing || reads.isBusy()) {
            return;
        }
        List<TreePath> directories = doubtful.stream().filter(this::mayBeEmpty).toList();
        doubtful.clear();
        if (directories.isEmpty() || live.source().keys().revisions().isEmpty()) {
            return;
        }
        directories.forEach(directory -> minKeys.put(directory, 0L));
        reads.add(new Read<>(
                directories.stream().reduce(TreePath::commonPath).orElseThrow(),
                (keys, _) -> count(keys, directories),
                response -> counted(directories, response),
                failure -> failed(directories, failure)));
    }

    private void failed(List<TreePath> directories, Read.Failure failure) {
        if (!failure.cause().is(EtcdException.Reason.PERMISSION_DENIED)) {
            doubtful.addAll(directories);
        }
        // The owner's next tick repeats the check, so that a closed tab does not.
        pause(Collections.max(List.of(MIN_RETRY_INTERVAL, KeyCount.retryInterval(failure.took()))), () -> {});
    }

    private void pause(Duration wait, Runnable then) {
        isPausing = true;
        live.background().mailbox().postAfter(wait, () -> {
            isPausing = false;
            then.run();
        });
    }

    private static Read.Result<Counts> count(KeyAccess keys, List<TreePath> directories)
            throws EtcdException, InterruptedException {
        List<KeyValues.Counted> counted = keys.revisions()
                .orElseThrow()
                .countEach(
                        directories.stream().map(path -> List.of(path.range())).toList());
        Map<TreePath, Optional<KeyEntry>> ownKeys = new LinkedHashMap<>();
        for (int i = 0; i < directories.size(); i++) {
            if (counted.get(i).count().keys() == 0) {
                ownKeys.put(directories.get(i), Optional.empty());
            }
        }
        if (!ownKeys.isEmpty()) {
            char separator = directories.getFirst().separator();
            for (KeyEntry own :
                    keys.readAll(ownKeys.keySet().stream().map(TreePath::key).toList())) {
                ownKeys.put(TreePath.of(own.key().bytes(), separator), Optional.of(own));
            }
        }
        long revision = counted.getFirst().revision();
        return new Read.Result<>(new Counts(counted, new Emptied(ownKeys, revision)), revision);
    }

    private void counted(List<TreePath> directories, Read.Response<Counts> response) {
        pause(INTERVAL, this::check);
        Counts counts = response.value();
        for (int i = 0; i < directories.size(); i++) {
            long keys = counts.counted().get(i).count().keys();
            minKeys.computeIfPresent(directories.get(i), (_, deleted) -> deleted + keys);
        }
        minKeys.values().removeIf(keys -> keys <= 0);
        Emptied emptied = counts.emptied();
        if (!emptied.ownKeys().isEmpty()) {
            done.accept(emptied, response.later());
        }
    }
}
