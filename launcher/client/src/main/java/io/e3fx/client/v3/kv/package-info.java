/** Implements the key-value model of {@code client.kv} on the v3 API: reads, guarded transactions and leases. */
@NullMarked
package io.e3fx.client.v3.kv;

import org.jspecify.annotations.NullMarked;
