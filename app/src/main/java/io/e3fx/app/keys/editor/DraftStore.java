package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftFiles;
import io.e3fx.app.keys.drafts.DraftWriter;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.util.Subscription;

/**
 * Restores and persists the drafts of one cluster for all pages that show it. Edits reach the disk after a short delay,
 * so they survive a crash. A key has at most one draft: while one page owns it, no other page can edit the key. When a
 * page closes, its drafts move to another page, or wait for the next one to open. Confined to the FX thread; disk
 * writes run in the background.
 */
final class DraftStore {

    /**
     * The delay between an edit and writing the draft to disk. It is long enough that disk writes do not slow down
     * typing, and short enough that little is lost if the process is killed.
     */
    static final Duration WRITE_DELAY = Duration.ofMillis(200);

    /** The delay before the first retry when the disk is full or unavailable. It doubles with each attempt. */
    static final Duration FIRST_RETRY = Duration.ofSeconds(1);

    /**
     * The maximum delay before a failed write is retried. It ensures that drafts are written soon after the user frees
     * disk space.
     */
    private static final Duration MAX_RETRY = Duration.ofMinutes(1);

    private final DraftWriter writer;
    private final Optional<DraftFiles> former;
    private final Background background;
    private final Duration firstRetry;
    private final List<Page> pages = new ArrayList<>();

    /** Drafts that no page owns. */
    private final Map<TreePath, Draft> unowned = new HashMap<>();

    private final Object lock = new Object();
    private Map<TreePath, Draft> wanted = Map.of();
    private boolean isScheduled;

    private boolean isLoading;
    private boolean isLoaded;
    private Duration retry;
    private boolean isRetryDue;
    private boolean isProblemReported;
    private boolean isOmissionReported;

    /**
     * Creates a store. The draft files are not read until the first call to {@code join}.
     *
     * @param former a folder whose drafts are moved into this store
     */
    DraftStore(DraftWriter writer, Optional<DraftFiles> former, Background background, Duration firstRetry) {
        this.writer = writer;
        this.former = former;
        this.background = background;
        this.firstRetry = firstRetry;
        this.retry = firstRetry;
    }

    /**
     * Registers a page. Drafts that belong to no other page are restored into its editor. The page's drafts are then
     * persisted until the returned subscription is cancelled.
     */
    Subscription join(EditorViewModel editor, Drafts.Listener listener) {
        Page page = new Page(editor, listener);
        pages.add(page);
        editor.setOtherDraftCheck(key -> hasDraftInOtherPage(key, page));
        if (isLoaded) {
            attach(page);
        } else if (!isLoading) {
            isLoading = true;
            var _ = background.request(this::load, this::loaded, failure -> {
                isLoading = false;
                report(new Drafts.StorageError.NotWritten(failure.details()));
            });
        }
        return () -> leave(page);
    }

    /** Returns the keys that have a draft, which may not be on disk yet; absent until the files have been read. */
    Optional<Set<TreePath>> keys() {
        return isLoaded ? Optional.of(all().keySet()) : Optional.empty();
    }

    /** Writes the drafts without the usual delay, and reports the keys of those that are still not on disk. */
    void flush(Consumer<Set<TreePath>> done) {
        pages.forEach(page -> page.editor.finishTyping());
        Map<TreePath, Draft> next = all();
        if (next.isEmpty()) {
            done.accept(Set.of());
            return;
        }
        synchronized (lock) {
            wanted = next;
        }
        background.change(
                this::write,
                outcome -> {
                    written(outcome);
                    done.accept(outcome.unstored());
                },
                defect -> {
                    crashed(defect);
                    done.accept(next.keySet());
                });
    }

    DraftWriter writer() {
        return writer;
    }

    private DraftFiles.Found load() {
        try {
            if (former.isPresent()) {
                writer.moveFrom(former.get());
            }
            return writer.load();
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
            String problem = String.valueOf(failure.getMessage());
            background.mailbox().post(() -> report(new Drafts.StorageError.NotWritten(problem)));
            return new DraftFiles.Found(List.of(), List.of());
        }
    }

    private void loaded(DraftFiles.Found found) {
        isLoaded = true;
        found.drafts().forEach(draft -> unowned.putIfAbsent(draft.key(), draft));
        if (!pages.isEmpty() && !found.corrupt().isEmpty()) {
            pages.getFirst().listener.corrupt(found.corrupt().size());
        }
        List.copyOf(pages).forEach(this::attach);
        scheduleWrite();
    }

    private void attach(Page page) {
        List<Draft> restored = List.copyOf(unowned.values());
        unowned.clear();
        page.take(restored);
        page.subscription = page.editor.draftsProperty().subscribe(_ -> scheduleWrite());
    }

    private void leave(Page page) {
        page.editor.finishTyping();
        page.subscription.unsubscribe();
        page.editor.setOtherDraftCheck(_ -> false);
        if (!pages.remove(page)) {
            return;
        }
        Collection<Draft> left = page.editor.draftsProperty().get().values();
        if (pages.isEmpty() || !isLoaded) {
            left.forEach(draft -> unowned.putIfAbsent(draft.key(), draft));
        } else {
            pages.getFirst().take(left);
        }
    }

    private boolean hasDraftInOtherPage(TreePath key, Page page) {
        return pages.stream()
                .anyMatch(other ->
                        other != page && other.editor.draftsProperty().get().containsKey(key));
    }

    private void report(Drafts.StorageError storageError) {
        if (!pages.isEmpty()) {
            pages.getFirst().listener.warn(storageError);
        }
    }

    /** Returns all drafts to persist. If two pages have a draft of the same key, the first page wins. */
    private Map<TreePath, Draft> all() {
        Map<TreePath, Draft> all = new HashMap<>(unowned);
        pages.forEach(page -> page.editor.draftsProperty().get().forEach(all::putIfAbsent));
        return Map.copyOf(all);
    }

    private void scheduleWrite() {
        Map<TreePath, Draft> next = all();
        synchronized (lock) {
            wanted = next;
            if (isScheduled) {
                return;
            }
            isScheduled = true;
        }
        background.change(
                () -> {
                    pause();
                    return write();
                },
                this::written,
                this::crashed);
    }

    private DraftWriter.Outcome write() {
        // Otherwise, a concurrent write that has taken older drafts could finish last.
        synchronized (writer) {
            return writer.write(take());
        }
    }

    private Map<TreePath, Draft> take() {
        synchronized (lock) {
            isScheduled = false;
            return wanted;
        }
    }

    private void pause() {
        try {
            background.scheduler().sleep(WRITE_DELAY);
        } catch (InterruptedException _) {
            // The app is exiting: write the pending drafts immediately.
            Thread.currentThread().interrupt();
        }
    }

    private void showUnstored(Set<TreePath> keys) {
        pages.forEach(page -> page.editor.setUnstoredDrafts(keys));
    }

    private void crashed(EtcdException defect) {
        showUnstored(all().keySet());
        failed(defect.details());
    }

    private void written(DraftWriter.Outcome outcome) {
        showUnstored(outcome.unstored());
        outcome.problem().ifPresentOrElse(this::failed, this::recovered);
        if (!outcome.omitted().isEmpty() && !isOmissionReported) {
            report(new Drafts.StorageError.LimitExceeded(outcome.omitted()));
        }
        isOmissionReported = !outcome.omitted().isEmpty();
    }

    private void failed(String problem) {
        if (!isProblemReported) {
            isProblemReported = true;
            report(new Drafts.StorageError.NotWritten(problem));
        }
        if (isRetryDue) {
            return;
        }
        isRetryDue = true;
        background.mailbox().postAfter(retry, () -> {
            isRetryDue = false;
            scheduleWrite();
        });
        Duration twice = retry.multipliedBy(2);
        retry = twice.compareTo(MAX_RETRY) < 0 ? twice : MAX_RETRY;
    }

    private void recovered() {
        isProblemReported = false;
        retry = firstRetry;
    }

    /** One page that shows the cluster. */
    private static final class Page {
        private final EditorViewModel editor;
        private final Drafts.Listener listener;
        private Subscription subscription = Subscription.EMPTY;

        Page(EditorViewModel editor, Drafts.Listener listener) {
            this.editor = editor;
            this.listener = listener;
        }

        void take(Collection<Draft> restored) {
            editor.restore(restored);
            if (!restored.isEmpty()) {
                listener.restored(restored.stream().map(Draft::key).sorted().toList());
            }
        }
    }
}
