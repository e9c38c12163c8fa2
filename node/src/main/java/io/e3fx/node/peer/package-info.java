/**
 * The transport for calls between members: connections, message framing, TLS and fault injection.
 * Payloads are opaque to this package.
 */
@NullMarked
package io.e3fx.node.peer;

import org.jspecify.annotations.NullMarked;
