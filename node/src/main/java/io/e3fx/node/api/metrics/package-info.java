/**
 * The API for monitoring a member: version, health, metrics for Prometheus and debug variables.
 *
 * <p>These differences from etcd are deliberate, besides those in docs/members.md:
 * <ul>
 * <li>The {@code etcd_network_peer} metrics count only log replication. Slow applies and slow watchers are not
 *     counted.
 * <li>Some of etcd's gauges whose names end in {@code _total} are counters.
 * <li>{@code /debug/vars} has no {@code file_descriptor_limit}.
 * </ul>
 */
@NullMarked
package io.e3fx.node.api.metrics;

import org.jspecify.annotations.NullMarked;
