/** Leases and the operations on them. */
@NullMarked
package io.e3fx.client.lease;

import org.jspecify.annotations.NullMarked;
