/** The requests, writes and texts that exist only for the v2 API. */
@NullMarked
package io.e3fx.app.v2;

import org.jspecify.annotations.NullMarked;
