/** The UI that opens a snapshot file and shows a bar with information about it. */
@NullMarked
package io.e3fx.app.connect.snapshot;

import org.jspecify.annotations.NullMarked;
