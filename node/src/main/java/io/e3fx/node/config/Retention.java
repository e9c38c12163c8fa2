package io.e3fx.node.config;

import java.time.Duration;

/** How much v3 history is retained. The leader compacts the rest. */
public sealed interface Retention {
    /** Retains the whole history until a client compacts it. */
    record Everything() implements Retention {}

    /** Retains the latest {@code count} revisions. The count is at least 1. */
    record Revisions(long count) implements Retention {}

    /** Retains the history of the most recent period. The length must be positive. */
    record Period(Duration length) implements Retention {}

    /** Follows the retention policy {@code atMost}, but compacts earlier if the history would fill the quota. */
    record WithinQuota(Retention atMost) implements Retention {}
}
