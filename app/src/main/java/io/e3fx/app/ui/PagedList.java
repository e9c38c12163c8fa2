package io.e3fx.app.ui;

import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.collections.ObservableListBase;
import org.jspecify.annotations.Nullable;

/**
 * Lets a list or table view show a list that is slow to read. The items are the indexes of that list, so selection
 * models never load anything; cells get their content from {@link #row}. Confined to the FX thread.
 */
public final class PagedList<T> extends ObservableListBase<Integer> {
    private static final int PAGE_ROWS = 32;
    private static final int MAX_PAGES = 32;

    private final Background background;
    private final int size;
    private final IntFunction<T> read;
    private final SequencedMap<Integer, List<T>> pages = new LinkedHashMap<>(16, 0.75f, true);
    private final ReadOnlyIntegerWrapper loads = new ReadOnlyIntegerWrapper();
    private final Set<Integer> stalePages = new HashSet<>();
    private OptionalInt loadingPage = OptionalInt.empty();

    /**
     * Creates the list, and starts to load its first page.
     *
     * @param read runs in the background. About 1,000 results are cached, so they must not hold large values.
     */
    public PagedList(Background background, int size, IntFunction<T> read) {
        this.background = background;
        this.size = size;
        this.read = read;
        load(0);
    }

    /** Returns a row if it is loaded. Otherwise ask again when {@link #loadsProperty} changes. */
    public Optional<T> row(int index) {
        int number = index / PAGE_ROWS;
        // Nothing is queued, so the pages that the user has scrolled past are never read.
        if (loadingPage.isEmpty() && (stalePages.contains(number) || !pages.containsKey(number))) {
            load(number);
        }
        List<T> page = pages.getOrDefault(number, List.of());
        return index % PAGE_ROWS < page.size() ? Optional.of(page.get(index % PAGE_ROWS)) : Optional.empty();
    }

    /** Reads the rows again when they are next asked for. Until then, they keep their old content. */
    public void refresh() {
        stalePages.addAll(pages.keySet());
        loadingPage.ifPresent(stalePages::add);
        loads.set(loads.get() + 1);
    }

    /** Changes whenever a page has been loaded. */
    public ReadOnlyIntegerProperty loadsProperty() {
        return loads.getReadOnlyProperty();
    }

    private void load(int number) {
        loadingPage = OptionalInt.of(number);
        stalePages.remove(number);
        background.run(() -> readPage(number * PAGE_ROWS), page -> {
            loadingPage = OptionalInt.empty();
            pages.put(number, page);
            if (pages.size() > MAX_PAGES) {
                pages.pollFirstEntry();
            }
            loads.set(loads.get() + 1);
        });
    }

    private List<T> readPage(int first) {
        try {
            return IntStream.range(first, Math.min(size, first + PAGE_ROWS))
                    .mapToObj(read)
                    .toList();
        } catch (UncheckedIOException _) {
            // The owner of the file may close it while a page is being read. The rows then stay blank.
            return List.of();
        }
    }

    @Override
    public Integer get(int index) {
        return Objects.checkIndex(index, size);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public int indexOf(@Nullable Object item) {
        return item instanceof Integer index && index >= 0 && index < size ? index : -1;
    }

    @Override
    public boolean contains(@Nullable Object item) {
        return indexOf(item) >= 0;
    }

    /** Compares by identity, because two lists of the same size have different rows. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
