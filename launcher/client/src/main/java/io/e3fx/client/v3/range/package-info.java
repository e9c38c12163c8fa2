/** Reads and watches ranges of v3 keys. */
@NullMarked
package io.e3fx.client.v3.range;

import org.jspecify.annotations.NullMarked;
