package io.e3fx.node.api.http;

import java.util.concurrent.Executor;

/**
 * The resources that all requests of a server share.
 *
 * @param pool runs long tasks
 * @param completions sends responses on behalf of threads that must not write to connections
 * @param events sends streaming responses, separately so that they and other responses do not delay each other
 * @param bodies the memory budget for request bodies
 * @param responses the memory budget for response buffers that clients have not read yet
 */
public record Resources(
        Executor pool, SerialExecutor completions, SerialExecutor events, BodyMemory bodies, BodyMemory responses) {

    public static Resources on(Executor pool, ApiLimits limits) {
        return new Resources(
                pool,
                new SerialExecutor(pool),
                new SerialExecutor(pool),
                new BodyMemory(limits.bodyBytes()),
                new BodyMemory(limits.responseBytes()));
    }
}
