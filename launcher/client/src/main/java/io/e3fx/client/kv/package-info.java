/** The key-value model: entries, range reads, guarded writes and watches. */
@NullMarked
package io.e3fx.client.kv;

import org.jspecify.annotations.NullMarked;
