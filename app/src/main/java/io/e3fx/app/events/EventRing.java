package io.e3fx.app.events;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Watch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The newest events of a key, or of a directory and all below it: each once, as many as may be kept. Not thread-safe. */
final class EventRing {

    /** What a person may want to look back at. */
    static final int MOST = 1_000;

    /** Characters of all values together: what a desktop does not feel. */
    static final long MOST_CHARACTERS = 8L << 20;

    private record Id(long modRevision, Bytes key) {
        static Id of(Event event) {
            return new Id(event.node().modRevision(), event.node().key().bytes());
        }
    }

    private final Watch place;
    private final NavigableMap<Id, SeenEvent> events =
            new TreeMap<>(Comparator.comparingLong(Id::modRevision).thenComparing(Id::key));
    private long characters;
    private boolean isCut;

    /** Keeps events of this place. */
    EventRing(Watch place) {
        this.place = place;
    }

    /** Takes an event in; false if it is of another place. Of one that comes twice it is kept when it was seen. */
    boolean add(SeenEvent seen) {
        if (!isOf(place, seen.event())) {
            return false;
        }
        Id id = Id.of(seen.event());
        SeenEvent known = events.get(id);
        if (known == null || known.seenAt().isEmpty()) {
            events.put(id, seen);
            characters += characters(seen) - (known == null ? 0 : characters(known));
        }
        while (events.size() > MOST || (characters > MOST_CHARACTERS && events.size() > 1)) {
            characters -= characters(events.pollFirstEntry().getValue());
            isCut = true;
        }
        return true;
    }

    /** Takes in what was before the window saw it, the newest first, as far back as there is room. */
    void addPast(List<Event> newestFirst) {
        for (Event event : newestFirst) {
            boolean isOfPlace = add(new SeenEvent(event, Optional.empty()));
            if (isOfPlace && !events.containsKey(Id.of(event))) {
                return;
            }
        }
    }

    /** The events, the newest first. */
    List<SeenEvent> newestFirst() {
        return List.copyOf(events.descendingMap().values());
    }

    /** The oldest one that is kept. */
    Optional<SeenEvent> oldest() {
        return Optional.ofNullable(events.firstEntry()).map(Map.Entry::getValue);
    }

    /** Whether older ones were let go. */
    boolean isCut() {
        return isCut;
    }

    /**
     * Whether an event is one of this place. A directory that is removed takes with it what is in it; of that nothing more
     * is told.
     */
    static boolean isOf(Watch place, Event event) {
        Key key = event.node().key();
        boolean isInPlace = place.scope() == Watch.Scope.KEY
                ? key.bytes().equals(place.key().bytes())
                : key.isAtOrBelow(place.key());
        return isInPlace
                || (event.node().isDirectory()
                        && event.action().isRemoval()
                        && place.key().isAtOrBelow(key));
    }

    private static long characters(SeenEvent seen) {
        return characters(Optional.of(seen.event().node()))
                + characters(seen.event().prevNode());
    }

    private static long characters(Optional<KeyNode> node) {
        return node.flatMap(KeyNode::value).map(Bytes::size).orElse(0);
    }
}
