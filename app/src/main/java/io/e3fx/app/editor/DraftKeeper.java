package io.e3fx.app.editor;

import io.e3fx.app.fx.Background;
import io.e3fx.launcher.client.Key;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.util.Subscription;

/**
 * Restores and persists the drafts of one cluster for all pages that show it. Edits reach the disk after a short delay,
 * so they survive a crash. A key has at most one draft: while one page owns it, no other page can edit the key. When a
 * page closes, its drafts move to another page, or wait for the next one to open. Confined to the FX thread, except for
 * writing.
 */
final class DraftKeeper {

    /**
     * The delay before writing. It keeps the disk from slowing down typing, and bounds the loss if the process is
     * killed.
     */
    static final Duration QUIET = Duration.ofMillis(200);

    /** The delay before the first retry when the disk is full or unavailable. It doubles with each attempt. */
    static final Duration FIRST_RETRY = Duration.ofSeconds(1);

    /** Caps the backoff, so that drafts are written soon after the user frees disk space. */
    private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

    private final DraftWriter writer;
    private final Background background;
    private final Duration firstRetry;
    private final List<Page> pages = new ArrayList<>();

    /** Drafts that no page owns. */
    private final Map<Key, Draft> resting = new HashMap<>();

    private final Object waiting = new Object();
    private Map<Key, Draft> wanted = Map.of();
    private boolean isScheduled;

    private boolean isLoading;
    private boolean isLoaded;
    private Duration retry;
    private boolean isRetryDue;
    private boolean isProblemTold;
    private boolean isLeftOutTold;

    /** Creates a store that reads its files when the first page joins. */
    DraftKeeper(DraftWriter writer, Background background, Duration firstRetry) {
        this.writer = writer;
        this.background = background;
        this.firstRetry = firstRetry;
        this.retry = firstRetry;
    }

    /**
     * Restores the unowned drafts into the page, then persists the page's drafts until the subscription is cancelled.
     */
    Subscription join(EditorViewModel editor, Drafts.Listener listener) {
        Page page = new Page(editor, listener);
        pages.add(page);
        editor.yieldTo(key -> isElsewhere(key, page));
        if (isLoaded) {
            welcome(page);
        } else if (!isLoading) {
            isLoading = true;
            background.run(this::load, this::loaded);
        }
        return () -> leave(page);
    }

    private DraftFiles.Found load() {
        try {
            return writer.load();
        } catch (IOException failure) {
            String problem = String.valueOf(failure.getMessage());
            background.mailbox().post(() -> tell(new Drafts.Trouble.NotWritten(problem)));
            return new DraftFiles.Found(List.of(), List.of());
        }
    }

    private void loaded(DraftFiles.Found found) {
        isLoaded = true;
        found.drafts().forEach(draft -> resting.putIfAbsent(draft.key(), draft));
        if (!pages.isEmpty() && !found.damaged().isEmpty()) {
            pages.getFirst().listener.damaged(found.damaged().size());
        }
        List.copyOf(pages).forEach(this::welcome);
        keep();
    }

    private void welcome(Page page) {
        List<Draft> returning = List.copyOf(resting.values());
        resting.clear();
        page.take(returning);
        page.subscription = page.editor.draftsProperty().subscribe(_ -> keep());
    }

    private void leave(Page page) {
        page.subscription.unsubscribe();
        page.editor.yieldTo(_ -> false);
        if (!pages.remove(page)) {
            return;
        }
        Collection<Draft> left = page.editor.draftsProperty().get().values();
        if (pages.isEmpty() || !isLoaded) {
            left.forEach(draft -> resting.putIfAbsent(draft.key(), draft));
        } else {
            pages.getFirst().take(left);
        }
    }

    private boolean isElsewhere(Key key, Page page) {
        return pages.stream()
                .anyMatch(other ->
                        other != page && other.editor.draftsProperty().get().containsKey(key));
    }

    private void tell(Drafts.Trouble trouble) {
        if (!pages.isEmpty()) {
            pages.getFirst().listener.warn(trouble);
        }
    }

    /** Returns all drafts to persist. If two pages have a draft of the same key, the first page wins. */
    private Map<Key, Draft> all() {
        Map<Key, Draft> all = new HashMap<>(resting);
        pages.forEach(page -> page.editor.draftsProperty().get().forEach(all::putIfAbsent));
        return Map.copyOf(all);
    }

    private void keep() {
        Map<Key, Draft> next = all();
        synchronized (waiting) {
            wanted = next;
            if (isScheduled) {
                return;
            }
            isScheduled = true;
        }
        background.run(
                () -> {
                    pause();
                    return writer.write(take());
                },
                this::written);
    }

    private Map<Key, Draft> take() {
        synchronized (waiting) {
            isScheduled = false;
            return wanted;
        }
    }

    private void pause() {
        try {
            background.scheduler().sleep(QUIET);
        } catch (InterruptedException _) {
            // The app is exiting: write the pending drafts immediately.
            Thread.currentThread().interrupt();
        }
    }

    private void written(DraftWriter.Outcome outcome) {
        outcome.problem().ifPresentOrElse(this::failed, this::recovered);
        if (!outcome.leftOut().isEmpty() && !isLeftOutTold) {
            tell(new Drafts.Trouble.NoRoom(outcome.leftOut()));
        }
        isLeftOutTold = !outcome.leftOut().isEmpty();
    }

    private void failed(String problem) {
        if (!isProblemTold) {
            isProblemTold = true;
            tell(new Drafts.Trouble.NotWritten(problem));
        }
        if (isRetryDue) {
            return;
        }
        isRetryDue = true;
        background.mailbox().postAfter(retry, () -> {
            isRetryDue = false;
            keep();
        });
        Duration twice = retry.multipliedBy(2);
        retry = twice.compareTo(LONGEST_RETRY) < 0 ? twice : LONGEST_RETRY;
    }

    private void recovered() {
        isProblemTold = false;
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

        void take(Collection<Draft> returning) {
            editor.restore(returning);
            if (!returning.isEmpty()) {
                listener.restored(returning.stream().map(Draft::key).sorted().toList());
            }
        }
    }
}
