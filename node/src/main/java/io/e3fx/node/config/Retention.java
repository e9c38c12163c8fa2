package io.e3fx.node.config;

import java.time.Duration;

/** How much of the v3 keys' history is kept; the rest is compacted by the leader. */
public sealed interface Retention {
    /** The whole history, until a client compacts. */
    record Everything() implements Retention {}

    /** The newest revisions, as many as that, from 1 on. */
    record Revisions(long count) implements Retention {}

    /** The history of this time, which is above zero. */
    record Period(Duration length) implements Retention {}

    /** As {@code atMost}, but less when the history would fill the quota. */
    record WithinQuota(Retention atMost) implements Retention {}
}
