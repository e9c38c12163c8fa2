package io.e3fx.node.config;

import java.time.Duration;

/** How much v3 history is retained. The leader compacts the rest. */
public sealed interface Retention {
    /** The whole history, until a client compacts. */
    record Everything() implements Retention {}

    /** The latest {@code count} revisions, at least 1. */
    record Revisions(long count) implements Retention {}

    /** The history of the most recent period, whose length must be positive. */
    record Period(Duration length) implements Retention {}

    /** Like {@code atMost}, but retains less if the history would fill the quota. */
    record WithinQuota(Retention atMost) implements Retention {}
}
