/** The key-value model: entries, ranges and guarded writes. A key is identified by its bytes alone. */
@NullMarked
package io.e3fx.client.kv;

import org.jspecify.annotations.NullMarked;
