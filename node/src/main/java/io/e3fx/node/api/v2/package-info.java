/**
 * etcd's v2 HTTP API: keys, watches, members, users, roles and statistics. Each area has an endpoint that parses and
 * authorizes a request, proposes or reads, and renders the response. {@link io.e3fx.node.api.v2.V2Api} routes paths to
 * the endpoints.
 *
 * <p>These differences from etcd are deliberate, besides those in docs/members.md:
 * <ul>
 * <li>A member can be added while a voter is down, as in etcd 3.5.30.
 * <li>{@code /v2/stats/store} counts only client reads, and {@code /v2/stats/leader} reports round trips.
 * <li>Headers have a fixed order, nodes are always sorted, and a role omits an empty {@code grant} or {@code revoke}.
 * <li>Error messages print a percent sign in a name unchanged.
 * <li>An empty user name gets 401, an empty role name gets 404, and an empty pattern matches nothing.
 * <li>A path or name that is not UTF-8 gets 400, and a request line over 4 KiB gets 414.
 * <li>JSON over 1 MiB gets 413. A write whose ignored body is malformed or over 64 MiB is rejected.
 * <li>While request bodies fill an eighth of the heap, a further one over 8 KiB gets error 300, or 503 for JSON.
 * <li>Beyond 64 queued password checks, a request gets 503.
 * <li>A lagging member accepts an old password until it has caught up.
 * </ul>
 */
@NullMarked
package io.e3fx.node.api.v2;

import org.jspecify.annotations.NullMarked;
