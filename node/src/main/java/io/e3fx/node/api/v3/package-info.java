/**
 * The v3 API. Each etcd service has one class, which converts messages into store requests and outcomes into messages.
 * {@link io.e3fx.node.api.v3.V3Api} lists the services.
 *
 * <p>These differences from etcd are deliberate, besides those in docs/members.md:
 * <ul>
 * <li>A snapshot has no free pages or membership.
 * <li>{@code Observe} without read permission is denied, where etcd ends the stream silently.
 * <li>In a transaction without operations, comparisons are linearizable.
 * <li>A transaction that deletes an open-ended range and puts a key in it fails with "duplicate key".
 * <li>A watch fragment is limited to 4,096 events as well as to 2 MiB.
 * <li>{@code RangeStream} is served only over gRPC, and without custom sorting or revision filters.
 * <li>As in etcd 3.6, lease checkpoints are always persisted, and a CORRUPT alarm names the member that differs.
 * <li>gRPC pings are rate-limited only if {@code --grpc-keepalive-min-time} is positive, and never over TLS.
 * </ul>
 */
@NullMarked
package io.e3fx.node.api.v3;

import org.jspecify.annotations.NullMarked;
