package io.e3fx.launcher.client.http;

import io.e3fx.launcher.client.Attempt;
import io.e3fx.launcher.client.EndpointRotation;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.UnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The messages of an answer that comes bit by bit. Confined to one thread. */
public final class GatewayStream implements AutoCloseable {

    private final Answer answer;
    private final JsonLines<JsonObject> lines;

    GatewayStream(Answer answer) {
        this.answer = answer;
        answer.body().idleTimeout(Optional.empty());
        this.lines = new JsonLines<>(answer, JsonObject::read);
    }

    /**
     * Waits for the next message.
     *
     * @return absent at the end of the answer
     * @throws RefusedException when the member ended it with an error
     * @throws UnavailableException when the connection was lost
     */
    public Optional<JsonObject> next() throws EtcdException, InterruptedException {
        try {
            Optional<JsonObject> line = lines.next();
            if (line.isPresent() && line.get().fields().containsKey("error")) {
                throw refused(line.get().object("error").text("message"));
            }
            return line.map(message -> message.object("result"));
        } catch (IOException e) {
            if (EndpointRotation.isInterruption(e)) {
                throw EndpointRotation.interruption(e);
            }
            throw new UnavailableException(List.of(Attempt.of(answer.endpoint(), e)), e);
        }
    }

    private RefusedException refused(String message) {
        return new RefusedException(
                new EtcdError(answer.status(), OptionalInt.empty(), message, Optional.empty(), OptionalLong.empty()),
                answer.endpoint());
    }

    @Override
    public void close() {
        answer.close();
    }
}
