package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.launcher.conformance.WireClient.Head;
import java.util.List;

/** The outcome of a replayed request. */
sealed interface ReplayedResponse {
    record Whole(Head head, byte[] body) implements ReplayedResponse {
        /** Decodes the body, replacing invalid UTF-8 with U+FFFD. */
        String text() {
            return new String(body, UTF_8);
        }
    }

    /**
     * The lines that a background request has received since they were last collected.
     *
     * @param closed whether the server has ended the response
     */
    record Lines(Head head, List<String> lines, boolean closed) implements ReplayedResponse {}

    /** No response was received. */
    record None(String reason) implements ReplayedResponse {}
}
