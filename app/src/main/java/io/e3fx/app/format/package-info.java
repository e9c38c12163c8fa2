/** Binary encodings, hex dumps and size warnings for values. Free of side effects. */
@NullMarked
package io.e3fx.app.format;

import org.jspecify.annotations.NullMarked;
