package io.e3fx.app.keys.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A tab's latest searches. They are never stored, because a search can be a password. Not thread-safe. */
final class RecentSearches {
    static final int MAX_SEARCHES = 10;

    /** A search with all its options. */
    record Entry(SearchInput input, Hit.Order order) {}

    private final List<Entry> entries = new ArrayList<>();

    /** The latest search, while it may only be a step on the way to another one. */
    private Optional<Entry> tentative = Optional.empty();

    /** Returns the searches, newest first. */
    List<Entry> list() {
        List<Entry> all = new ArrayList<>(entries);
        tentative.ifPresent(entry -> moveToFront(entry, all));
        return all;
    }

    /** Adds a search that the user has confirmed, or whose results the user has used. */
    void add(Entry entry) {
        addTentative(entry);
        settle();
    }

    /** Adds a search that the next one replaces, if that has only other options or continues its text. */
    void addTentative(Entry entry) {
        if (entry.input().isEmpty()) {
            tentative = Optional.empty();
            return;
        }
        if (tentative.filter(step -> !refines(entry.input(), step.input())).isPresent()) {
            settle();
        }
        tentative = Optional.of(entry);
    }

    /** A user who returns to names has finished with the search of values. */
    private static boolean refines(SearchInput next, SearchInput step) {
        boolean returnsToNames = next.place() == Query.Place.NAMES && step.place() != Query.Place.NAMES;
        return next.text().startsWith(step.text()) && !returnsToNames;
    }

    /** Keeps the tentative search for good, because the user has finished with it. */
    void settle() {
        tentative.ifPresent(entry -> moveToFront(entry, entries));
        tentative = Optional.empty();
    }

    void clear() {
        entries.clear();
        tentative = Optional.empty();
    }

    private static void moveToFront(Entry entry, List<Entry> list) {
        list.removeIf(old -> old.input().equals(entry.input()));
        list.addFirst(entry);
        if (list.size() > MAX_SEARCHES) {
            list.removeLast();
        }
    }
}
