package io.e3fx.node.machine;

import io.e3fx.node.cluster.MemberId;

/**
 * Identifies one run of a member's process.
 *
 * @param incarnation increases with each start, to distinguish new batches from those of an earlier run
 */
public record Origin(MemberId member, long incarnation) {}
