package io.e3fx.app.session.changes;

import io.e3fx.client.transport.Defects;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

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

    /** A log's lines, oldest first. */
    public record Content(List<LoggedChange> changes, Optional<Problem> problem) {}

    private final Path folder;
    private final Executor executor;
    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final AtomicInteger stepCount = new AtomicInteger();
    private final List<Consumer<ChangeLogId>> listeners = new CopyOnWriteArrayList<>();
    private final Set<String> adopted = ConcurrentHashMap.newKeySet();

    // Only the steps use these.
    private final Map<ChangeLogId, List<LoggedChange>> unsaved = new HashMap<>();
    private final Map<Object, ChangeLogId> running = new HashMap<>();

    /** Uses this folder, which need not exist. */
    public ChangeLogs(Path folder, Executor executor) {
        this.folder = folder;
        this.executor = executor;
    }

    /**
     * Announces a change, and returns what takes its line. The line follows a log that is moved or deleted meanwhile.
     *
     * @param notSaved runs if the file has become unwritable
     */
    public Consumer<LoggedChange> begin(ChangeLogId id, Runnable notSaved) {
        Object change = new Object();
        submit(() -> running.put(change, id));
        return line ->
                submit(() -> Optional.ofNullable(running.remove(change)).ifPresent(now -> append(now, line, notSaved)));
    }

    private void append(ChangeLogId id, LoggedChange line, Runnable notSaved) {
        List<LoggedChange> lines = unsaved.computeIfAbsent(id, _ -> new ArrayList<>());
        lines.add(line);
        try {
            file(id).append(lines);
            unsaved.remove(id);
        } catch (IOException failure) {
            if (lines.size() == 1) {
                log("append", failure);
                notSaved.run();
            } else if (lines.size() > MAX_UNSAVED) {
                lines.removeFirst();
            }
        }
        changed(id);
    }

    public void read(ChangeLogId id, Consumer<Content> done) {
        adoptFormerFiles(id);
        submit(() -> done.accept(read(id)));
    }

    /** Tries each file only once, because one that cannot be deleted would add its lines again. */
    private void adoptFormerFiles(ChangeLogId id) {
        for (String name : id.formerNames()) {
            if (adopted.add(name)) {
                move(new ChangeLogId(name), id);
            }
        }
    }

    private Content read(ChangeLogId id) {
        List<LoggedChange> waiting = List.copyOf(unsaved.getOrDefault(id, List.of()));
        try {
            ChangeLogFile.Content stored = file(id).read();
            List<LoggedChange> all =
                    Stream.concat(stored.changes().stream(), waiting.stream()).toList();
            if (!waiting.isEmpty()) {
                return new Content(all, Optional.of(Problem.NOT_SAVED));
            }
            return new Content(all, stored.corruptCount() > 0 ? Optional.of(Problem.CORRUPT) : Optional.empty());
        } catch (ChangeLogFile.NewerFormatException _) {
            return new Content(waiting, Optional.of(Problem.NEWER_FORMAT));
        } catch (IOException _) {
            return new Content(waiting, Optional.of(Problem.NOT_READ));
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
                Files.deleteIfExists(file(from).path());
            } catch (IOException failure) {
                log("move", failure);
            }
        });
    }

    /** Deletes a log. The result restores its lines into the given log. */
    public Consumer<ChangeLogId> delete(ChangeLogId id) {
        List<LoggedChange> deleted = new ArrayList<>();
        submit(() -> {
            deleted.addAll(read(id).changes());
            running.values().removeIf(id::equals);
            unsaved.remove(id);
            try {
                Files.deleteIfExists(file(id).path());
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

    private void merge(List<LoggedChange> lines, ChangeLogId to) throws IOException {
        if (!lines.isEmpty()) {
            file(to).merge(lines);
            changed(to);
        }
    }

    /** Deletes the expired logs of connections that are not saved. */
    public void sweep(Instant now) {
        submit(() -> {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, ChangeLogId.UNSAVED + "*.tsv")) {
                for (Path file : files) {
                    if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(MAX_UNUSED))) {
                        Files.delete(file);
                    }
                }
            } catch (NoSuchFileException _) {
                // Nothing has been logged yet.
            } catch (IOException failure) {
                log("sweep", failure);
            }
        });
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
        return new ChangeLogFile(folder.resolve(id.fileName()));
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
