package io.e3fx.client.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.Watch;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Fetches events from a member's v2 history, one at a time. Stateless. */
final class PastEvents {

    /**
     * How long to wait for the next event before assuming that there are no more. The replay cannot simply wait for an
     * event at the last index, because a TTL refresh consumes an index without creating an event.
     */
    private static final Duration WAIT = Duration.ofMillis(700);

    private PastEvents() {}

    /**
     * Passes the past events to the sink, starting at the watch's {@code waitIndex}.
     *
     * @param until the last index to replay; the member must already have applied it
     */
    static void replay(V2Client member, Watch watch, long until, Consumer<? super Event> sink)
            throws EtcdException, InterruptedException {
        long next = watch.waitIndex().orElseThrow();
        while (next <= until) {
            Optional<Event> event = member.poll(watch.from(next), WAIT).value();
            if (event.isEmpty() || event.get().node().modRevision() > until) {
                return;
            }
            sink.accept(event.get());
            next = event.get().node().modRevision() + 1;
        }
    }
}
