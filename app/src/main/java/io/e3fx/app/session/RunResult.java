package io.e3fx.app.session;

import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.http.RawReply;
import io.e3fx.launcher.client.v2.V2Client;
import java.time.Duration;
import java.util.Optional;

/** The result of a raw request. Immutable. */
public sealed interface RunResult {

    /** A member responded, with any HTTP status. */
    record Answered(RawReply reply, Duration duration) implements RunResult {

        /** Returns the event in a v2 response; absent if the request was not for a key. */
        public Optional<Event> event() {
            return V2Client.event(reply);
        }
    }

    /** No response was received. */
    record NotAnswered(Problem problem) implements RunResult {}
}
