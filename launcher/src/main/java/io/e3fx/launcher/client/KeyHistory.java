package io.e3fx.launcher.client;

import java.util.function.Consumer;

/**
 * The history of keys, in a cluster that keeps it until it is compacted. Thread-safe; blocks as {@link ClusterClient} does.
 */
public interface KeyHistory {

    /**
     * Reads the changes that the cluster still keeps, oldest first, up to now. Each has the value before it, unless there was
     * none. It leaves out times to live: most have ended.
     *
     * @param key a key or directory; the root stands for all keys
     * @param scope whether the keys below it count, too
     * @param sink gets each change on the calling thread
     * @return the index up to which the history is compacted; 0 when it is whole
     * @throws RefusedException with {@link ErrorCode#UNAUTHORIZED} when the user may not read all keys, and the question is
     *     not for one key that is there: the end of a part of the history can not be told
     */
    long past(String key, Watch.Scope scope, Consumer<? super Event> sink) throws EtcdException, InterruptedException;
}
