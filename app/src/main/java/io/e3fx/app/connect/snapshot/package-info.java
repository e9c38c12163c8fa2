/** Opening a snapshot file, and the strip that describes it. */
@NullMarked
package io.e3fx.app.connect.snapshot;

import org.jspecify.annotations.NullMarked;
