package io.e3fx.node.api.v3;

import io.e3fx.messages.Event;
import io.e3fx.messages.WatchResponse;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits a watch response for a watcher that accepts fragments. Confined to one thread at a time. */
final class WatchFragmenter {
    /** The size limit of a fragment: the maximum request size plus 512 KiB, as in etcd. */
    private static final int MAX_BYTES = 2 << 20;

    private final WatchResponse base;
    private final Iterator<Event> events;
    private @Nullable Event next;

    /**
     * Creates a fragmenter. Each fragment is a copy of {@code base}, which has no events, with some of {@code events}
     * added.
     */
    WatchFragmenter(WatchResponse base, List<Event> events) {
        this.base = base;
        this.events = events.iterator();
        advance();
    }

    /** Returns the next fragment. The last one has {@code fragment} unset. */
    WatchResponse next() {
        WatchResponse.Builder fragment = base.toBuilder();
        long bytes = 0;
        while (next != null && fragment.getEventsCount() < EventReader.MAX_EVENTS) {
            bytes += next.getSerializedSize();
            if (fragment.getEventsCount() > 0 && bytes >= MAX_BYTES) {
                break;
            }
            fragment.addEvents(next);
            advance();
        }
        return fragment.setFragment(next != null).build();
    }

    private void advance() {
        next = events.hasNext() ? events.next() : null;
    }
}
