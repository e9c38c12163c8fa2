package io.e3fx.client.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Counts v2 keys directory by directory, up to a limit. The v2 API cannot count keys, and a recursive read would make
 * the server copy the whole tree. An instance is used once, by one thread.
 */
final class BoundedCount implements Listing {

    static final int MAX_KEYS = 1000;
    static final int MAX_DIRECTORIES = 50;

    private final V2Client member;
    private final Queue<TreePath> unread = new ArrayDeque<>();
    private int directories;
    private int keys;
    private boolean isComplete = true;

    /**
     * Creates a counter.
     *
     * @param member a client bound to one member, because a failover would restart a listing and count its keys twice
     */
    BoundedCount(V2Client member) {
        this.member = member;
    }

    KeyCount count(TreePath top) throws EtcdException, InterruptedException {
        try {
            read(top);
            while (!unread.isEmpty()) {
                readBelow(unread.remove());
            }
        } catch (LimitReached _) {
            isComplete = false;
        }
        return new KeyCount(keys, isComplete ? KeyCount.Precision.EXACT : KeyCount.Precision.AT_LEAST);
    }

    private void readBelow(TreePath directory) throws EtcdException, InterruptedException {
        try {
            read(directory);
        } catch (RejectedException _) {
            isComplete = false;
        }
    }

    private void read(TreePath directory) throws EtcdException, InterruptedException {
        try {
            var _ = member.list(directory, this);
        } catch (RejectedException rejected) {
            if (!rejected.is(EtcdException.Reason.NOT_FOUND)) {
                throw rejected;
            }
        }
    }

    @Override
    public void begin() {}

    @Override
    public void child(KeyNode child) {
        if (child instanceof KeyRow) {
            if (keys == MAX_KEYS) {
                throw new LimitReached();
            }
            keys++;
        } else if (directories < MAX_DIRECTORIES) {
            directories++;
            unread.add(child.path());
        } else {
            isComplete = false;
        }
    }

    /** Thrown to abort a listing that would take the count above {@code MAX_KEYS}. */
    private static final class LimitReached extends RuntimeException {

        LimitReached() {
            super(null, null, false, false);
        }
    }
}
