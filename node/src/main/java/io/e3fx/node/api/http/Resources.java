package io.e3fx.node.api.http;

import java.util.concurrent.Executor;

/**
 * The resources that all requests of a server share.
 *
 * @param pool for work that takes long
 * @param answers takes over from threads that may not answer
 * @param events does the same for open answers, so that neither waits for the other
 * @param bodies the room for bodies
 * @param responses the memory for response buffers that clients have not read yet
 */
record Resources(
        Executor pool, SerialExecutor answers, SerialExecutor events, BodyMemory bodies, BodyMemory responses) {

    static Resources on(Executor pool, ApiLimits limits) {
        return new Resources(
                pool,
                new SerialExecutor(pool),
                new SerialExecutor(pool),
                new BodyMemory(limits.bodyBytes()),
                new BodyMemory(limits.responseBytes()));
    }
}
