package io.e3fx.app.session.members;

import io.e3fx.app.session.members.WatchBudget.Excess;
import io.e3fx.app.session.members.WatchBudget.Meter;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.tree.ChangeStream;
import io.e3fx.client.v3.tree.V3Tree;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * Watches only the keys that a tab cannot do without, for one period in which the {@link WatchBudget} does not allow a
 * watch on all keys. Each stream resumes where the previous one ended, so no change to these keys is missed. Confined to
 * the thread of the {@link WatchLoop}; a stream has its own reader thread.
 *
 * <p>A stream resumes at the last progress notification. Before etcd 3.5.13 and through {@code grpc-proxy}, it resumes
 * at the member's revision of a second earlier. The return to the full watch reloads the tree, and so does narrowing
 * for a user with several readable ranges.
 */
final class NarrowWatch {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

    /** Why {@link #run} has returned. */
    enum End {
        /** The stream must be reopened with other ranges. */
        RANGES_CHANGED,
        FULL_WATCH_ALLOWED,
        DISCONNECTED
    }

    private final TreePath directory;
    private final WatchBudget budget;
    private final Interests interests;
    private final Consumer<Event> changed;
    private final Consumer<WatchUpdate.Narrowed> refresh;
    private final Scheduler clock;

    /** The ranges that change too fast even for this watch. */
    private final Set<KeyRange> dropped = new HashSet<>();

    /** The recent traffic of each watched range. */
    private final Map<KeyRange, Long> recentBytes = new ConcurrentHashMap<>();

    /** All changes to the watched keys up to this revision were delivered. */
    private long position;

    /** The revision of the latest progress notification. */
    private long progress;

    /** The ticks that it takes to request the progress and to trust it, after the tab was hidden. */
    private int ticksUntilCurrent;

    private Instant lastRefresh = Instant.MIN;
    private Optional<Thread> trial = Optional.empty();

    NarrowWatch(
            TreePath directory,
            long position,
            WatchBudget budget,
            Interests interests,
            Consumer<Event> changed,
            Consumer<WatchUpdate.Narrowed> refresh,
            Scheduler clock) {
        this.directory = directory;
        this.position = position;
        this.budget = budget;
        this.interests = interests;
        this.changed = changed;
        this.refresh = refresh;
        this.clock = clock;
    }

    long position() {
        return position;
    }

    /** Gives up the changes up to this revision. */
    void skipTo(long revision) {
        position = revision;
    }

    /** Makes the next stream report itself at once. Call it after reporting an outage. */
    void interrupted() {
        lastRefresh = Instant.MIN;
        trial.ifPresent(Thread::interrupt);
    }

    /** Opens one stream and delivers its changes until it has to be closed. */
    End run(V3Tree member, Consumer<? super ChangeStream> opened) throws EtcdException, InterruptedException {
        Map<KeyRange, Long> ranges = interests.ranges(dropped);
        Map<KeyRange, Long> since = new HashMap<>(ranges);
        since.replaceAll((_, first) -> Math.max(first, position + 1));
        recentBytes.clear();
        ranges.keySet().forEach(range -> recentBytes.put(range, 0L));
        Meter meter = budget.narrow(clock.instant());
        ChangeStream stream = member.follow(directory, position + 1, since);
        stream.limit((key, bytes, revision) -> {
            recentBytes.replaceAll((range, sum) -> range.contains(key) ? sum + bytes : sum);
            return meter.admits(clock.instant(), bytes, revision);
        });
        FutureTask<Boolean> reader = new FutureTask<>(() -> read(stream));
        End end;
        try (stream) {
            opened.accept(stream);
            clock.start("watch-narrow", reader);
            end = supervise(member, stream, reader, ranges);
        }
        join(reader);
        Optional<Excess> excess = meter.excess();
        excess.ifPresent(this::dropBusiest);
        return excess.isPresent() ? End.RANGES_CHANGED : end;
    }

    private End supervise(V3Tree member, ChangeStream stream, FutureTask<?> reader, Map<KeyRange, Long> ranges)
            throws EtcdException, InterruptedException {
        progress = Math.max(progress, position);
        // The full watch must not start at a hidden tab's old position, or it would replay the flood since then.
        while (!budget.allowsFullWatch() || ticksUntilCurrent > 0) {
            boolean isHidden = budget.isHidden();
            boolean isDue = !clock.instant().isBefore(lastRefresh.plus(isHidden ? PollPace.HIDDEN : REFRESH_INTERVAL));
            if (isDue) {
                lastRefresh = clock.instant();
                refresh.accept(new WatchUpdate.Narrowed(stream.start().endpoint(), progress, Set.copyOf(dropped)));
            }
            if (budget.isTrialDue(clock.instant())
                    && trial.filter(Thread::isAlive).isEmpty()) {
                trial = Optional.of(clock.start("watch-trial", () -> runTrial(member)));
            }
            if (isDue || !isHidden) {
                stream.requestProgress();
            }
            ticksUntilCurrent = isHidden ? 2 : Math.max(0, ticksUntilCurrent - 1);
            if (clock.awaitDone(TICK, reader)) {
                return End.DISCONNECTED;
            }
            // Trust the progress only one tick later, because a polled revision can be ahead of its events.
            position = progress;
            progress = Math.max(progress, stream.progressRevision());
            recentBytes.replaceAll((_, bytes) -> bytes / 2);
            if (!ranges.equals(interests.ranges(dropped))) {
                return End.RANGES_CHANGED;
            }
        }
        return End.FULL_WATCH_ALLOWED;
    }

    private boolean read(ChangeStream stream) throws EtcdException, InterruptedException {
        for (Optional<Event> next = stream.next(); next.isPresent(); next = stream.next()) {
            changed.accept(next.get());
        }
        return true;
    }

    private static void join(FutureTask<?> reader) throws EtcdException, InterruptedException {
        try {
            var _ = reader.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EtcdException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        }
    }

    private void dropBusiest(Excess excess) {
        long most = recentBytes.values().stream().max(Long::compare).orElse(0L);
        recentBytes.forEach((range, bytes) -> {
            if (bytes > most / 2 && interests.drop(range, excess)) {
                dropped.add(range);
            }
        });
        lastRefresh = Instant.MIN;
    }

    /** Watches all keys for a short time, only to measure the traffic. */
    private void runTrial(V3Tree member) {
        Meter meter = budget.trial(clock.instant());
        try (ChangeStream stream = member.follow(directory, 0)) {
            stream.limit((_, bytes, revision) -> meter.admits(clock.instant(), bytes, revision));
            FutureTask<Boolean> reader = new FutureTask<>(() -> {
                stream.discardAll();
                return true;
            });
            clock.start("watch-trial-read", reader);
            meter.endTrial(clock.instant(), !clock.awaitDone(WatchBudget.TRIAL, reader));
        } catch (EtcdException _) {
            meter.endTrial(clock.instant(), false);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
