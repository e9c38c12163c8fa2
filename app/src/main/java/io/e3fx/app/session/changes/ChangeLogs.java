package io.e3fx.app.session.changes;

import io.e3fx.client.transport.Defects;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The logs of all connections. No method blocks or fails: the files are used in the background, in the order of the
 * calls, and callbacks run there too. Thread-safe.
 */
public final class ChangeLogs {

    /** How many lines of a log wait in memory while its file cannot be written. */
    static final int MAX_UNSAVED = 1000;

    /** Nothing deletes a connection that was never saved, so its log expires. */
    static final Duration MAX_UNUSED = Duration.ofDays(90);

    private static final System.Logger LOG = System.getLogger(ChangeLogs.class.getName());

    /** Why a log is incomplete. */
    public enum Problem {
        NOT_SAVED,
        NOT_READ,
        NEWER_FORMAT,
        CORRUPT
    }

    /**
     * A log's changes, oldest first.
     *
     * @param running those that have begun in this process, and not ended
     */
    public record Content(List<ChangeRecord> changes, Set<ChangeId> running, Optional<Problem> problem) {}

    /** One beginning of a change. A task that is continued begins again, and only its latest pass counts. */
    private record Pass(ChangeId change, CountDownLatch stored) {}

    private final KeyLists keyLists;
    private final Path folder;
    private final Executor executor;
    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final AtomicInteger stepCount = new AtomicInteger();
    private final List<Consumer<ChangeLogId>> listeners = new CopyOnWriteArrayList<>();
    private final Set<String> adopted = ConcurrentHashMap.newKeySet();

    // Only the steps use these.
    private final Map<ChangeLogId, List<ChangeRecord>> unsaved = new HashMap<>();
    private final Map<Pass, ChangeLogId> running = new HashMap<>();

    /** Uses this folder, which need not exist. */
    public ChangeLogs(Path folder, Executor executor) {
        this.folder = folder;
        keyLists = new KeyLists(folder.resolve("keys"), KeyLists.MAX_BYTES);
        this.executor = executor;
    }

    /**
     * Stores the begun record of a change. Its completion follows a log that is moved or deleted meanwhile.
     *
     * @param complete returns the record with its result; called on the thread that passes the result
     * @param notSaved runs if the file has become unwritable
     */
    public OpenChange begin(
            ChangeLogId id, ChangeRecord begun, Function<ChangeResult, ChangeRecord> complete, Runnable notSaved) {
        Pass pass = new Pass(begun.id(), new CountDownLatch(1));
        submit(() -> {
            running.keySet().removeIf(earlier -> earlier.change().equals(begun.id()));
            running.put(pass, id);
            append(id, begun, notSaved);
            pass.stored().countDown();
        });
        return new OpenChange(pass.stored(), result -> {
            ChangeRecord completed = complete.apply(result);
            submit(() -> end(pass, completed, result.keys().writes(), notSaved));
        });
    }

    private void end(Pass pass, ChangeRecord change, List<KeyWrite> writes, Runnable notSaved) {
        ChangeLogId id = running.remove(pass);
        if (id == null) {
            return;
        }
        append(id, change, notSaved);
        if (writes.size() > change.keys().writes().size()) {
            try {
                keyLists.write(change.id(), writes);
            } catch (IOException failure) {
                log("list", failure);
            }
        }
        changed(id);
    }

    private void append(ChangeLogId id, ChangeRecord line, Runnable notSaved) {
        List<ChangeRecord> lines = unsaved.computeIfAbsent(id, _ -> new ArrayList<>());
        boolean wasSaved = lines.isEmpty();
        lines.removeIf(begun -> begun.id().equals(line.id()));
        lines.add(line);
        try {
            file(id).append(lines);
            unsaved.remove(id);
        } catch (IOException failure) {
            if (wasSaved) {
                log("append", failure);
                notSaved.run();
            } else if (lines.size() > MAX_UNSAVED) {
                lines.removeFirst();
            }
        }
    }

    /** Reads all keys of a change, with their writes if the log has those. */
    public void readKeys(ChangeRecord change, Consumer<WrittenKeys> done) {
        submit(() -> done.accept(keyLists.read(change)));
    }

    public void read(ChangeLogId id, Consumer<Content> done) {
        adoptFormerFiles(id);
        submit(() -> {
            try {
                file(id).migrate();
            } catch (IOException failure) {
                log("migrate", failure);
            }
            done.accept(read(id));
        });
    }

    /** Tries each file only once. */
    private void adoptFormerFiles(ChangeLogId id) {
        for (String name : id.formerNames()) {
            if (adopted.add(name)) {
                move(new ChangeLogId(name), id);
            }
        }
    }

    private Content read(ChangeLogId id) {
        List<ChangeRecord> waiting = List.copyOf(unsaved.getOrDefault(id, List.of()));
        Set<ChangeId> open = running.keySet().stream().map(Pass::change).collect(Collectors.toSet());
        try {
            ChangeLogFile.Content stored = file(id).read();
            List<ChangeRecord> all = ChangeLogFile.latest(stored.changes(), waiting);
            if (!waiting.isEmpty()) {
                return new Content(all, open, Optional.of(Problem.NOT_SAVED));
            }
            return new Content(all, open, stored.corruptCount() > 0 ? Optional.of(Problem.CORRUPT) : Optional.empty());
        } catch (ChangeLogFile.NewerFormatException _) {
            return new Content(waiting, open, Optional.of(Problem.NEWER_FORMAT));
        } catch (IOException _) {
            return new Content(waiting, open, Optional.of(Problem.NOT_READ));
        }
    }

    /** Adds the lines of one log to another, and deletes the first. */
    public void move(ChangeLogId from, ChangeLogId to) {
        if (from.equals(to)) {
            return;
        }
        adoptFormerFiles(from);
        submit(() -> {
            running.replaceAll((_, id) -> id.equals(from) ? to : id);
            Optional.ofNullable(unsaved.remove(from))
                    .ifPresent(lines ->
                            unsaved.computeIfAbsent(to, _ -> new ArrayList<>()).addAll(lines));
            try {
                merge(file(from).read().changes(), to);
                file(from).delete();
            } catch (IOException failure) {
                log("move", failure);
            }
        });
    }

    /** Deletes a log. Its lists of keys stay until the next {@link #sweep}. The result restores its lines into the given log. */
    public Consumer<ChangeLogId> delete(ChangeLogId id) {
        List<ChangeRecord> deleted = new ArrayList<>();
        submit(() -> {
            deleted.addAll(read(id).changes());
            running.values().removeIf(id::equals);
            unsaved.remove(id);
            try {
                file(id).delete();
            } catch (IOException failure) {
                log("delete", failure);
            }
            changed(id);
        });
        return to -> submit(() -> {
            try {
                merge(deleted, to);
            } catch (IOException failure) {
                log("restore", failure);
            }
        });
    }

    private void merge(List<ChangeRecord> lines, ChangeLogId to) throws IOException {
        if (!lines.isEmpty()) {
            file(to).merge(lines);
            changed(to);
        }
    }

    /** Deletes the expired logs of connections that are not saved, and the lists of keys that no log needs. */
    public void sweep(Instant now) {
        submit(() -> {
            try {
                for (Path file : logFiles(ChangeLogId.UNSAVED + "*.{jsonl,tsv}")) {
                    if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(MAX_UNUSED))) {
                        Files.delete(file);
                    }
                }
                sweepKeyLists();
            } catch (NoSuchFileException _) {
                // Nothing has been logged yet.
            } catch (IOException failure) {
                log("sweep", failure);
            }
        });
    }

    private void sweepKeyLists() throws IOException {
        List<Path> lists = keyLists.files();
        if (lists.isEmpty()) {
            return;
        }
        Set<ChangeId> logged = new HashSet<>();
        for (Path file : logFiles("*" + ChangeLogFile.EXTENSION)) {
            String name = String.valueOf(file.getFileName()).replace(ChangeLogFile.EXTENSION, "");
            new ChangeLogFile(folder, name).read().changes().forEach(change -> logged.add(change.id()));
        }
        keyLists.retain(lists, logged);
    }

    private List<Path> logFiles(String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
            files.forEach(found::add);
        }
        return found;
    }

    /** Reports each log that has changed, until the result is run. */
    public Runnable onChange(Consumer<ChangeLogId> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void changed(ChangeLogId id) {
        listeners.forEach(listener -> listener.accept(id));
    }

    private ChangeLogFile file(ChangeLogId id) {
        return new ChangeLogFile(folder, id.name());
    }

    private static void log(String operation, IOException failure) {
        LOG.log(
                System.Logger.Level.WARNING,
                "change log failed operation={0} cause={1}",
                operation,
                failure.getClass().getSimpleName());
    }

    private void submit(Runnable step) {
        steps.add(step);
        if (stepCount.getAndIncrement() > 0) {
            return;
        }
        try {
            executor.execute(this::runSteps);
        } catch (RejectedExecutionException _) {
            // The app is exiting, and waits for the write whose line this is.
            runSteps();
        }
    }

    private void runSteps() {
        do {
            try {
                steps.remove().run();
            } catch (RuntimeException defect) {
                Defects.report(defect);
            }
        } while (stepCount.decrementAndGet() > 0);
    }
}
