/** User-facing messages for v2 error codes. */
@NullMarked
package io.e3fx.app.session.v2;

import org.jspecify.annotations.NullMarked;
