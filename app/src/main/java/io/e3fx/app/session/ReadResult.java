package io.e3fx.app.session;

import io.e3fx.launcher.client.KeyNode;

/** The result of reading a key or directory. Immutable. */
public sealed interface ReadResult {

    /**
     * The key or directory exists.
     *
     * @param node the key, or the directory with its children
     * @param etcdIndex the index of the newest change that the responding member had applied
     */
    record Found(KeyNode node, long etcdIndex) implements ReadResult {}

    /**
     * There is no such key or directory.
     *
     * @param etcdIndex as in {@link Found}
     */
    record Missing(long etcdIndex) implements ReadResult {}

    record Failed(Problem problem) implements ReadResult {}
}
