/**
 * The HTTP layer shared by a member's APIs: connections, requests, responses and protection from foreign web pages.
 * Only this package and its subpackages depend on Jetty; an {@link io.e3fx.node.api.http.Api} sees only
 * {@link io.e3fx.node.api.http.ServerExchange}.
 *
 * <p>Methods that clients call over gRPC or its JSON gateway are {@link io.e3fx.node.api.http.rpc.Rpc}s.
 *
 * <p>A request is handled on Jetty's selector thread until it has to wait. Asynchronous results (commits, read
 * barriers, watch events) are dispatched through {@link io.e3fx.node.api.http.SerialExecutor}, so that the apply thread
 * never writes to a connection.
 */
@NullMarked
package io.e3fx.node.api.http;

import org.jspecify.annotations.NullMarked;
