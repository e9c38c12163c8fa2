package io.e3fx.launcher.client.v2;

import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Watch;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks a member for changes that it remembers, one after the other. Stateless. */
final class PastEvents {

    /** How long the history may stay silent before it is taken to hold nothing more: refreshes leave gaps in it. */
    private static final Duration WAIT = Duration.ofMillis(700);

    private PastEvents() {}

    /**
     * Tells all changes from the watch's waitIndex up to another index.
     *
     * @param until what the member has applied already
     */
    static void tell(V2Client member, Watch watch, long until, Consumer<? super Event> sink)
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
