/** Files that a user supplies: bounded reading, decoding, syntax checks, and the reasons to reject one. */
@NullMarked
package io.e3fx.app.files;

import org.jspecify.annotations.NullMarked;
