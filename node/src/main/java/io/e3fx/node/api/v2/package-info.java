/**
 * etcd's v2 HTTP API: keys, watches, members, users, roles and statistics. Each area has an endpoint that parses and
 * authorizes a request, proposes or reads, and renders the response. {@link io.e3fx.node.api.v2.V2Api} routes paths to
 * the endpoints.
 */
@NullMarked
package io.e3fx.node.api.v2;

import org.jspecify.annotations.NullMarked;
