package io.e3fx.app.history;

import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.Result;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Duration;
import java.util.List;

/** The selected key at an earlier revision. Immutable. */
sealed interface PastValue {

    /** Holding an arrow key must not send a request for each row. */
    Duration QUIET = Duration.ofMillis(60);

    /** No key is selected. */
    record None() implements PastValue {}

    record Loading() implements PastValue {}

    record Found(KeyNode node) implements PastValue {}

    record Missing(Key key) implements PastValue {}

    record Failed(Problem problem) implements PastValue {}

    /** Reads exactly this key, and nothing below it. Blocks. */
    static PastValue read(KeyAccess keys, Key key) throws InterruptedException {
        return switch (keys.readAll(List.of(key))) {
            case Result.Done<List<KeyNode>>(List<KeyNode> nodes) ->
                nodes.isEmpty() ? new Missing(key) : new Found(nodes.getFirst());
            case Result.Failed<List<KeyNode>>(Problem problem) -> new Failed(problem);
        };
    }
}
