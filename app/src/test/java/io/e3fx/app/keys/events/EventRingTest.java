package io.e3fx.app.keys.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EventRingTest {

    private static final Instant NOW = Instant.EPOCH;

    private final EventRing ring = new EventRing(Watch.subtree(TreePath.of("/app")));

    @Test
    void eventSeenLiveAndInHistoryIsListedOnceWithItsTimestamp() {
        assertThat(ring.add(seen(set("/app/a", 7)))).isTrue();
        ring.add(past(set("/app/a", 7)));
        ring.add(past(set("/app/b", 7)));
        ring.add(past(set("/app/a", 3)));
        ring.add(seen(set("/app/a", 3)));
        assertThat(keys()).containsExactly("/app/b 7", "/app/a 7", "/app/a 3");
        assertThat(ring.newestFirst().stream().map(ObservedEvent::seenAt))
                .containsExactly(Optional.empty(), Optional.of(NOW), Optional.of(NOW));
    }

    @Test
    void ignoresEventsOutOfScope() {
        assertThat(ring.add(seen(set("/apple", 1)))).isFalse();
        assertThat(ring.add(seen(set("/", 2)))).isFalse();
        assertThat(ring.newestFirst()).isEmpty();
    }

    @Test
    void singleKeyWatchExcludesDescendants() {
        EventRing one = new EventRing(Watch.key(TreePath.of("/app")));
        assertThat(one.add(seen(set("/app", 1)))).isTrue();
        assertThat(one.add(seen(set("/app/a", 2)))).isFalse();
    }

    @Test
    void includesRemovalOfParentDirectory() {
        EventRing deep = new EventRing(Watch.key(TreePath.of("/app/in/a")));
        deep.add(seen(KeyNodes.removal("delete", "/app", true, 5)));
        assertThat(deep.newestFirst()).hasSize(1);
    }

    @Test
    void evictsOldestEventsWhenFull() {
        for (int index = 1; index <= EventRing.MAX_EVENTS; index++) {
            ring.add(seen(set("/app/a", index)));
        }
        assertThat(ring.isTruncated()).isFalse();
        ring.add(seen(set("/app/a", EventRing.MAX_EVENTS + 1)));
        assertThat(ring.isTruncated()).isTrue();
        assertThat(ring.newestFirst()).hasSize(EventRing.MAX_EVENTS);
        assertThat(keys()).startsWith("/app/a 1001").endsWith("/app/a 2");
    }

    @Test
    void fillsRemainingCapacityWithMostRecentPastEvents() {
        ring.add(seen(set("/app/a", 5000)));
        ring.add(seen(set("/app/a", 4000)));
        ring.addPast(LongStream.rangeClosed(1, 5000)
                .mapToObj(back -> set("/app/a", 5001 - back))
                .toList());
        assertThat(ring.isTruncated()).isTrue();
        assertThat(ring.newestFirst()).hasSize(EventRing.MAX_EVENTS);
        assertThat(keys()).startsWith("/app/a 5000", "/app/a 4999").endsWith("/app/a 4001");
    }

    @Test
    void limitsTotalValueSize() {
        String large = "x".repeat((int) EventRing.MAX_VALUE_BYTES / 2);
        for (int index = 1; index <= 3; index++) {
            ring.add(seen(KeyNodes.set(KeyNodes.key("/app/a", large, index))));
        }
        assertThat(keys()).containsExactly("/app/a 3", "/app/a 2");
    }

    private List<String> keys() {
        return ring.newestFirst().stream()
                .map(seen ->
                        seen.event().node().path() + " " + seen.event().node().modRevision())
                .toList();
    }

    private static Event set(String key, long index) {
        return KeyNodes.set(KeyNodes.key(key, "v", index));
    }

    private static ObservedEvent seen(Event event) {
        return new ObservedEvent(event, Optional.of(NOW));
    }

    private static ObservedEvent past(Event event) {
        return new ObservedEvent(event, Optional.empty());
    }
}
