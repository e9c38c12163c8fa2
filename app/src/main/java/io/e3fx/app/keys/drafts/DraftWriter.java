package io.e3fx.app.keys.drafts;

import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Synchronizes the draft files with the current drafts, tracking which ones have been written. Must not be called on
 * the FX thread. Thread-safe.
 */
public final class DraftWriter {

    private final DraftFiles files;
    private final DraftLimits limits;
    private final Map<Draft.Id, Draft> written = new HashMap<>();
    private boolean isDeleted;

    public DraftWriter(DraftFiles files, DraftLimits limits) {
        this.files = files;
        this.limits = limits;
    }

    /**
     * The result of a write.
     *
     * @param problem the first I/O error; the next attempt retries everything that failed
     * @param omitted the keys whose drafts exceed the limits
     * @param unstored the drafts whose latest versions are not on disk, for either reason
     */
    public record Outcome(Optional<String> problem, List<TreePath> omitted, Set<Draft.Id> unstored) {}

    /** Moves the drafts of another folder into this one. Call it before {@link #load}. */
    public synchronized void moveFrom(DraftWriter former) throws IOException {
        synchronized (former) {
            files.moveFrom(former.files);
        }
    }

    /** Deletes the folder. Later writes are ignored, so that a delayed one cannot recreate it. */
    public synchronized void deleteAll() throws IOException {
        isDeleted = true;
        files.deleteAll();
    }

    public synchronized DraftFiles.Found load() throws IOException {
        DraftFiles.Found found = files.load();
        found.drafts().forEach(draft -> written.put(draft.id(), draft));
        return found;
    }

    /**
     * Writes new and changed drafts and deletes obsolete ones. If the drafts exceed the storage limits, those already
     * on disk take priority.
     */
    public synchronized Outcome write(Map<Draft.Id, Draft> wanted) {
        if (isDeleted) {
            return new Outcome(Optional.empty(), List.of(), Set.of());
        }
        List<String> problems = new ArrayList<>();
        List<TreePath> omitted = new ArrayList<>();
        List<Draft> accepted = new ArrayList<>();
        for (Draft draft : ordered(wanted)) {
            if (!limits.hasCapacity(accepted)) {
                omitted.add(draft.key());
                continue;
            }
            accepted.add(draft);
            if (!draft.equals(written.get(draft.id())) && attempt(problems, () -> files.save(draft))) {
                written.put(draft.id(), draft);
            }
        }
        removeObsolete(wanted.keySet(), problems);
        Set<Draft.Id> unstored = wanted.values().stream()
                .filter(draft -> !draft.equals(written.get(draft.id())))
                .map(Draft::id)
                .collect(Collectors.toUnmodifiableSet());
        return new Outcome(problems.stream().findFirst(), List.copyOf(omitted), unstored);
    }

    /** A draft whose origin or separator has changed keeps its old file until the new one exists. */
    private void removeObsolete(Set<Draft.Id> wanted, List<String> problems) {
        Set<Bytes> withoutFile = wanted.stream()
                .filter(id -> !written.containsKey(id))
                .map(id -> id.key().bytes())
                .collect(Collectors.toSet());
        for (Draft draft : List.copyOf(written.values())) {
            boolean isObsolete = !wanted.contains(draft.id())
                    && !withoutFile.contains(draft.key().bytes());
            if (isObsolete && attempt(problems, () -> files.remove(draft))) {
                written.remove(draft.id());
            }
        }
    }

    private List<Draft> ordered(Map<Draft.Id, Draft> wanted) {
        return wanted.values().stream()
                .sorted(Comparator.comparing((Draft draft) -> !written.containsKey(draft.id()))
                        .thenComparing(Draft::key))
                .toList();
    }

    private static boolean attempt(List<String> problems, Action action) {
        try {
            action.run();
            return true;
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
            problems.add(String.valueOf(failure.getMessage()));
            return false;
        }
    }

    private interface Action {
        void run() throws IOException;
    }
}
