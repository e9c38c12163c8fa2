/**
 * Serves calls as JSON over HTTP, as etcd's gRPC gateway does.
 *
 * <p>These differences from etcd are deliberate, besides those in docs/members.md:
 * <ul>
 * <li>A WebSocket upgrade gets 501. Streams use chunked HTTP, with a message of up to 4 MiB in one chunk.
 * <li>Errors also have an {@code error} field, for older clients.
 * <li>{@code Authorization: Bearer TOKEN} is accepted, and takes precedence over {@code Grpc-Metadata-Authorization}.
 * <li>{@code X-HTTP-Method-Override} and invalid binary metadata are ignored.
 * <li>{@code --max-concurrent-streams} does not limit JSON requests.
 * </ul>
 */
@NullMarked
package io.e3fx.node.api.http.gateway;

import org.jspecify.annotations.NullMarked;
