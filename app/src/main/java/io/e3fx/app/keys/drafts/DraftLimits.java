package io.e3fx.app.keys.drafts;

import java.util.Collection;

/**
 * Limits on the drafts of one cluster. Immutable.
 *
 * @param maxDrafts the maximum number of drafts; no user plausibly works on more
 * @param maxBytes the maximum total size, because all drafts are loaded into memory when the cluster is opened
 */
public record DraftLimits(int maxDrafts, long maxBytes) {

    /** Allows 200 drafts with a total size of 64 MiB. That size is enough for 16 drafts of one-megabyte values. */
    public static final DraftLimits DEFAULTS = new DraftLimits(200, 64L * 1024 * 1024);

    /** Whether the limits allow one more draft in addition to the given drafts. */
    public boolean hasCapacity(Collection<Draft> drafts) {
        return drafts.size() < maxDrafts
                && drafts.stream().mapToLong(Draft::bytes).sum() < maxBytes;
    }
}
