package io.e3fx.app.keys.tree;

import io.e3fx.app.session.EventOrder;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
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
import java.util.function.Supplier;

/**
 * Finds the shown v3 directories that deletes have emptied, by counting their keys in batches. To save requests, a directory
 * with n keys is counted again only after n deletes. Confined to the FX thread.
 *
 * @param <T> what the owner needs of an event
 */
public final class EmptiedDirectories<T> {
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

    private final Supplier<KeyAccess> source;
    private final Background background;
    private final EventOrder<T> order;
    private final Predicate<TreePath> isShown;
    private final BiConsumer<Emptied, List<T>> done;
    /**
     * A lower bound on the number of keys below each directory: its last count, minus the deletes since that was requested.
     */
    private final Map<TreePath, Long> minKeys = new HashMap<>();

    private final Set<TreePath> doubtful = new LinkedHashSet<>();
    private boolean isBusy;

    /**
     * Creates an instance that has no doubts yet.
     *
     * @param isShown whether the owner shows a path as a directory
     * @param done receives the empty directories, and the changes that have followed their check
     */
    public EmptiedDirectories(
            Supplier<KeyAccess> source,
            Background background,
            EventOrder<T> order,
            Predicate<TreePath> isShown,
            BiConsumer<Emptied, List<T>> done) {
        this.source = source;
        this.background = background;
        this.order = order;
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

    void doubt(TreePath directory) {
        if (!doubtful.contains(directory) && mayBeEmpty(directory)) {
            doubtful.add(directory);
        }
    }

    private boolean mayBeEmpty(TreePath directory) {
        return !directory.isRoot() && minKeys.getOrDefault(directory, 0L) <= 0 && isShown.test(directory);
    }

    /** Forgets the counts, because deletes may have had no event. */
    public void forgetCounts() {
        minKeys.clear();
    }

    /** Checks the doubtful directories, now or after the previous check. Call it also about once a second. */
    public void check() {
        if (isBusy) {
            return;
        }
        List<TreePath> directories = doubtful.stream().filter(this::mayBeEmpty).toList();
        doubtful.clear();
        KeyAccess keys = source.get();
        if (directories.isEmpty() || keys.revisions().isEmpty()) {
            return;
        }
        isBusy = true;
        directories.forEach(directory -> minKeys.put(directory, 0L));
        EventOrder<T>.Read read =
                order.begin(directories.stream().reduce(TreePath::commonPath).orElseThrow());
        long startNanos = background.scheduler().nanoTime();
        background.poll(
                () -> count(keys, directories),
                read::end,
                counts -> {
                    // After a gap, the owner reads everything again.
                    if (!read.hasGap()) {
                        counted(directories, counts, read);
                    }
                    background.mailbox().postAfter(INTERVAL, () -> {
                        isBusy = false;
                        check();
                    });
                },
                failure -> {
                    if (!failure.is(EtcdException.Reason.PERMISSION_DENIED)) {
                        doubtful.addAll(directories);
                    }
                    Duration pause = Collections.max(List.of(
                            MIN_RETRY_INTERVAL,
                            KeyCount.retryInterval(background.scheduler().since(startNanos))));
                    // The owner's next tick repeats the check, so that a closed tab does not.
                    background.mailbox().postAfter(pause, () -> isBusy = false);
                });
    }

    private static Counts count(KeyAccess keys, List<TreePath> directories) throws EtcdException, InterruptedException {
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
        return new Counts(counted, new Emptied(ownKeys, counted.getFirst().revision()));
    }

    private void counted(List<TreePath> directories, Counts counts, EventOrder<T>.Read read) {
        for (int i = 0; i < directories.size(); i++) {
            long keys = counts.counted().get(i).count().keys();
            minKeys.computeIfPresent(directories.get(i), (_, deleted) -> deleted + keys);
        }
        minKeys.values().removeIf(keys -> keys <= 0);
        Emptied emptied = counts.emptied();
        if (!emptied.ownKeys().isEmpty()) {
            done.accept(emptied, read.after(emptied.revision()));
        }
    }
}
