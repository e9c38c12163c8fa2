package io.e3fx.node.api.http;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory budget for HTTP request and response bodies. All connections share it, so that large bodies cannot fill the
 * heap. Thread-safe and non-blocking.
 */
public final class BodyMemory {
    private final long maxBytes;
    private final AtomicLong held = new AtomicLong();

    public BodyMemory(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Reserves the bytes if they fit in the budget; otherwise reserves nothing and returns false. */
    public boolean tryReserve(long more) {
        if (held.addAndGet(more) <= maxBytes) {
            return true;
        }
        held.addAndGet(-more);
        return false;
    }

    public void release(long reserved) {
        held.addAndGet(-reserved);
    }

    public long heldBytes() {
        return held.get();
    }
}
