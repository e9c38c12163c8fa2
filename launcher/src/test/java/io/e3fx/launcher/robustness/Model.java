package io.e3fx.launcher.robustness;

import io.e3fx.launcher.robustness.History.Entry;
import io.e3fx.launcher.robustness.History.Event;
import io.e3fx.launcher.robustness.History.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The reference model: holds the keyspace at every revision of an event log, and computes what a request should return
 * and change. Immutable.
 */
final class Model {
    /** The revision of an empty store. */
    static final long FIRST_REVISION = 1;

    private final NavigableMap<Long, SortedMap<String, Entry>> states = new TreeMap<>();
    private final NavigableMap<Long, List<Event>> events = new TreeMap<>();

    /** What a request returns and changes. */
    record Effect(Response response, List<Event> events) {}

    Model(List<Event> log) {
        log.forEach(event ->
                events.computeIfAbsent(event.revision(), _ -> new ArrayList<>()).add(event));
        states.put(FIRST_REVISION, new TreeMap<>());
        events.forEach((revision, changes) -> {
            SortedMap<String, Entry> state = new TreeMap<>(states.lastEntry().getValue());
            changes.forEach(event -> apply(event, state));
            states.put(revision, state);
        });
    }

    long lastRevision() {
        return states.lastKey();
    }

    boolean has(long revision) {
        return states.containsKey(revision);
    }

    List<Event> events(long revision) {
        return events.getOrDefault(revision, List.of());
    }

    /** The entries at a revision, ordered by key. */
    List<Entry> entries(long revision) {
        return List.copyOf(state(revision).values());
    }

    /** Returns the effect of the request on the store as of the given revision. */
    Effect execute(Request request, long revision) {
        Execution execution = new Execution(revision);
        boolean succeeded = execution.run(request);
        long after = execution.changes.isEmpty() ? revision : revision + 1;
        return new Effect(new Response(after, succeeded, execution.results), execution.changes);
    }

    private SortedMap<String, Entry> state(long revision) {
        return states.floorEntry(revision).getValue();
    }

    private static void apply(Event event, SortedMap<String, Entry> state) {
        event.entry().ifPresentOrElse(entry -> state.put(event.key(), entry), () -> state.remove(event.key()));
    }

    private final class Execution {
        private final long next;
        private final SortedMap<String, Entry> state;
        private final List<Entry> results = new ArrayList<>();
        private final List<Event> changes = new ArrayList<>();

        Execution(long revision) {
            next = revision + 1;
            state = new TreeMap<>(state(revision));
        }

        boolean run(Request request) {
            switch (request) {
                case Request.Put(var key, var value, var lease) -> {
                    long created = find(key).map(Entry::createRevision).orElse(next);
                    long version = find(key).map(Entry::version).orElse(0L) + 1;
                    write(key, Optional.of(new Entry(key, value, created, next, version, lease)));
                }
                case Request.Delete(var key) -> find(key).ifPresent(_ -> write(key, Optional.empty()));
                case Request.Range(var prefix, var revision, var _) ->
                    (revision == Request.LATEST ? state : state(revision))
                            .values().stream()
                                    .filter(entry -> entry.key().startsWith(prefix))
                                    .forEach(results::add);
                case Request.Txn(var key, var modRevision, var success, var failure) -> {
                    boolean matches = find(key).map(Entry::modRevision).orElse(0L) == modRevision;
                    (matches ? success : failure).forEach(this::run);
                    return matches;
                }
            }
            return true;
        }

        private Optional<Entry> find(String key) {
            return Optional.ofNullable(state.get(key));
        }

        private void write(String key, Optional<Entry> entry) {
            find(key).ifPresent(results::add);
            changes.add(new Event(next, key, entry));
            apply(changes.getLast(), state);
        }
    }
}
