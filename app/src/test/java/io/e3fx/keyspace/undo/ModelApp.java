package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.keyspace.run.Evidence;
import io.e3fx.keyspace.run.JournalFolder;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One process of the app, with its journal in a folder. Its retries end as soon as the link is down. */
final class ModelApp implements AutoCloseable {
    private final Path folder;
    private final JournalHolder holder;
    private final JournaledKeys keys;

    /** Starts with the unfinished runs that are in the folder. */
    ModelApp(ModelLink link, Path folder) {
        this.folder = folder;
        JournalLimits limits = JournalLimits.defaults();
        holder = new JournalHolder(limits, new JournalFolder(folder).of(() -> "model", "link"), () -> {});
        keys = new JournaledKeys(link.keys(), holder, limits, Scheduler.SYSTEM, _ -> {}, new OwnWrites())
                .forChange(ChangeId.random())
                .withRetries(link::isDown);
        holder.recover(_ -> false, (_, failure) -> {
            throw new UncheckedIOException(failure);
        });
    }

    JournaledKeys keys() {
        return keys;
    }

    JournaledKeys newTask(ModelOperation operation) {
        return keys.asOneEntry(new TaskLabel(TaskLabel.Activity.MOVE, operation.name()));
    }

    /** Returns the entry of a task; empty if it has changed nothing, or had finished when the app was killed. */
    Optional<LoggedEntry> entry(ModelOperation operation) {
        return holder.journal().logged().stream()
                .filter(entry -> entry.label().subject().equals(operation.name()))
                .findFirst();
    }

    void settle(Predicate<LoggedEntry> isDue) throws EtcdException, InterruptedException {
        for (LoggedEntry entry : holder.journal().logged()) {
            if (isDue.test(entry)) {
                assertThat(keys.settle(entry, /* isClusterConfirmed= */ true))
                        .as("the history is recognized")
                        .isEqualTo(Evidence.CONFIRMED);
            }
        }
    }

    /** Copies the files that the process would leave if it were killed now. */
    void copyFilesTo(Path other) {
        try (Stream<Path> files = Files.list(folder)) {
            Files.createDirectories(other);
            for (Path file : files.toList()) {
                Files.copy(file, other.resolve(file.getFileName()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        holder.close();
    }
}
