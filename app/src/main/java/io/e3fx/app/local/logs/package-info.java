/** The Logs section of a local cluster. */
@NullMarked
package io.e3fx.app.local.logs;

import org.jspecify.annotations.NullMarked;
