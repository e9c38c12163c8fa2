package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftFiles;
import io.e3fx.app.keys.drafts.DraftWriter;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.session.connection.Ownership.Owner;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.util.Subscription;

/**
 * Restores and persists the drafts of one cluster ID for all pages that have it. Edits reach the disk after a short
 * delay, so they survive a crash. A connection has at most one draft of a key: while one of its pages owns it, the
 * others cannot edit the key. When a page closes, its drafts move to another page of its connection, or wait for the
 * next one to open. Confined to the FX thread; disk writes run in the background.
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
    private final Optional<DraftWriter> former;
    private final Background background;
    private final Duration firstRetry;
    private final List<Page> pages = new ArrayList<>();

    /** Drafts that no page owns. */
    private final Map<Draft.Id, Draft> unowned = new HashMap<>();

    /** The stores of other cluster IDs, whose unowned drafts may be offered here. Each also offers this one's. */
    private final Set<DraftStore> neighbours = new LinkedHashSet<>();

    private final Object lock = new Object();
    private Map<Draft.Id, Draft> wanted = Map.of();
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
    DraftStore(DraftWriter writer, Optional<DraftWriter> former, Background background, Duration firstRetry) {
        this.writer = writer;
        this.former = former;
        this.background = background;
        this.firstRetry = firstRetry;
        this.retry = firstRetry;
    }

    /**
     * Registers a page. Its connection's unowned drafts are restored into its editor. The page's drafts are then
     * persisted until the returned subscription is cancelled.
     */
    Drafts.Membership join(Ownership ownership, EditorViewModel editor, Drafts.Listener listener) {
        Page page = new Page(ownership, editor, listener);
        pages.add(page);
        editor.setOtherDraftCheck(key -> hasDraftInOtherPage(key, page));
        if (isLoaded) {
            attach(page);
        }
        startLoading();
        return page;
    }

    /** Offers this store's pages the drafts that their connections have left in the other one. */
    void offerFrom(DraftStore other) {
        if (neighbours.add(other)) {
            other.neighbours.add(this);
            other.startLoading();
            offerUnclaimed();
        }
    }

    private void startLoading() {
        if (!isLoaded && !isLoading) {
            isLoading = true;
            var _ = background.request(this::load, this::loaded, failure -> {
                isLoading = false;
                report(new Drafts.StorageError.NotWritten(failure.details()));
            });
        }
    }

    /** Returns the keys that have a draft, which may not be on disk yet; absent until the files have been read. */
    Optional<List<TreePath>> keys() {
        return isLoaded ? Optional.of(keysOf(all().keySet())) : Optional.empty();
    }

    private static List<TreePath> keysOf(Set<Draft.Id> drafts) {
        return drafts.stream().map(Draft.Id::key).toList();
    }

    /** Writes the drafts without the usual delay, and reports the keys of those that are still not on disk. */
    void flush(Consumer<List<TreePath>> done) {
        pages.forEach(page -> page.editor.finishTyping());
        Map<Draft.Id, Draft> next = all();
        if (next.isEmpty()) {
            done.accept(List.of());
            return;
        }
        synchronized (lock) {
            wanted = next;
        }
        background.change(
                this::write,
                outcome -> {
                    written(outcome);
                    done.accept(keysOf(outcome.unstored()));
                },
                defect -> {
                    crashed(defect);
                    done.accept(keysOf(next.keySet()));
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
        found.drafts().forEach(draft -> unowned.putIfAbsent(draft.id(), draft));
        if (!pages.isEmpty() && !found.corrupt().isEmpty()) {
            pages.getFirst().listener.corrupt(found.corrupt().size());
        }
        List.copyOf(pages).forEach(this::attach);
        offerUnclaimed();
        scheduleWrite();
    }

    private void attach(Page page) {
        page.restore(page.unowned(Owner.THIS_CONNECTION::equals));
        page.subscription = page.editor.draftsProperty().subscribe(_ -> scheduleWrite());
    }

    private void leave(Page page) {
        page.editor.finishTyping();
        page.subscription.unsubscribe();
        page.editor.setOtherDraftCheck(_ -> false);
        if (!pages.remove(page)) {
            return;
        }
        page.drafts().forEach(draft -> unowned.put(draft.id(), draft));
        if (isLoaded) {
            siblings(page).findFirst().ifPresent(next -> next.restore(next.unowned(Owner.THIS_CONNECTION::equals)));
            offerUnclaimed();
        }
    }

    private Stream<Page> siblings(Page page) {
        return pages.stream().filter(other -> other != page && other.origin().isSameConnection(page.origin()));
    }

    private boolean hasDraftInOtherPage(TreePath key, Page page) {
        return siblings(page)
                .anyMatch(other -> other.editor.draftsProperty().get().containsKey(key));
    }

    private void offerUnclaimed() {
        Stream.concat(Stream.of(this), neighbours.stream())
                .filter(store -> store.isLoaded)
                .flatMap(store -> store.pages.stream())
                .forEach(page -> page.listener.unclaimed(page.unclaimed()));
    }

    private void drop(List<Draft> drafts) {
        boolean hasDropped = false;
        for (Draft draft : drafts) {
            hasDropped |= unowned.remove(draft.id(), draft);
        }
        if (hasDropped) {
            offerUnclaimed();
            scheduleWrite();
        }
    }

    private void report(Drafts.StorageError storageError) {
        if (!pages.isEmpty()) {
            pages.getFirst().listener.warn(storageError);
        }
    }

    /** Returns all drafts to persist. If two pages have a draft with the same ID, the first page wins. */
    private Map<Draft.Id, Draft> all() {
        Map<Draft.Id, Draft> all = new HashMap<>(unowned);
        pages.reversed().forEach(page -> page.drafts().forEach(draft -> all.put(draft.id(), draft)));
        return Map.copyOf(all);
    }

    private void scheduleWrite() {
        Map<Draft.Id, Draft> next = all();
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

    private Map<Draft.Id, Draft> take() {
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

    private void showUnstored(Set<Draft.Id> drafts) {
        for (Page page : pages) {
            page.editor.setUnstoredDrafts(drafts.stream()
                    .filter(id -> id.origin().equals(page.origin()))
                    .map(Draft.Id::key)
                    .collect(Collectors.toUnmodifiableSet()));
        }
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
    private final class Page implements Drafts.Membership {
        private final EditorViewModel editor;
        private final Drafts.Listener listener;
        private Subscription subscription = Subscription.EMPTY;
        private Ownership ownership;

        Page(Ownership ownership, EditorViewModel editor, Drafts.Listener listener) {
            this.ownership = ownership;
            this.editor = editor;
            this.listener = listener;
        }

        Origin origin() {
            return ownership.own();
        }

        List<Draft> drafts() {
            return editor.draftsProperty().get().values().stream()
                    .map(draft -> draft.with(origin()))
                    .toList();
        }

        /** Of several drafts of a key, the one with exactly this page's origin is first. */
        List<Draft> unowned(Predicate<Owner> filter) {
            return unowned.values().stream()
                    .filter(draft -> filter.test(ownership.ofDraft(draft.origin())))
                    .sorted(Comparator.comparing(Draft::key)
                            .thenComparing(draft -> !draft.origin().equals(origin())))
                    .toList();
        }

        List<Draft> unclaimed() {
            return Stream.concat(unowned(owner -> owner != Owner.ANOTHER_CONNECTION).stream(), inheritable().stream())
                    .toList();
        }

        /** The drafts that the connection has left in other clusters, unless the editor has their text already. */
        private List<Draft> inheritable() {
            Map<TreePath, Draft> edited = editor.draftsProperty().get();
            return neighbours.stream()
                    .flatMap(store -> store.unowned.values().stream())
                    .filter(draft -> ownership.mayInherit(draft.origin()))
                    .filter(draft -> !edited.containsKey(draft.key())
                            || !edited.get(draft.key()).text().equals(draft.text()))
                    .sorted(Comparator.comparing(Draft::key))
                    .toList();
        }

        @Override
        public void update(Ownership now) {
            boolean isRenamed = !now.own().equals(origin());
            ownership = now;
            offerUnclaimed();
            if (isLoaded && isRenamed) {
                scheduleWrite();
            }
        }

        @Override
        public void restore(List<Draft> drafts) {
            if (!pages.contains(this)) {
                return;
            }
            Map<TreePath, Draft> taken = new LinkedHashMap<>();
            List<Draft> inheritable = inheritable();
            // A draft that keeps its path goes first, so that no other draft of its key takes its ID.
            Comparator<Draft> keptFirst =
                    Comparator.comparing(draft -> !draft.key().equals(editor.ownPath(draft.key())));
            for (Draft draft : drafts.stream().sorted(keptFirst).toList()) {
                TreePath key = editor.ownPath(draft.key());
                boolean isEdited = taken.containsKey(key) || isEditing(key);
                if (!isEdited && (unowned.remove(draft.id(), draft) || inheritable.contains(draft))) {
                    taken.put(key, draft);
                }
            }
            editor.restore(taken.values().stream()
                    .map(draft -> draft.at(editor.ownPath(draft.key())))
                    .toList());
            if (!taken.isEmpty()) {
                listener.restored(List.copyOf(taken.keySet()));
            }
            offerUnclaimed();
            dropOnceStored(taken.values().stream().filter(inheritable::contains).toList());
        }

        /** The other cluster's file is the only copy until this store has written its own. */
        private void dropOnceStored(List<Draft> inherited) {
            if (!inherited.isEmpty()) {
                flush(unstored -> neighbours.forEach(store -> store.drop(inherited.stream()
                        .filter(draft -> !unstored.contains(editor.ownPath(draft.key())))
                        .toList())));
            }
        }

        @Override
        public boolean isEditing(TreePath key) {
            return editor.isDrafted(editor.ownPath(key));
        }

        @Override
        public void discard(List<Draft> drafts) {
            drop(drafts);
            neighbours.forEach(store -> store.drop(drafts));
        }

        @Override
        public void unsubscribe() {
            leave(this);
        }
    }
}
