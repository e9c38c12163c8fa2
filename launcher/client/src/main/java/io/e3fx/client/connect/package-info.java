/** Opens a client of either API. */
@NullMarked
package io.e3fx.client.connect;

import org.jspecify.annotations.NullMarked;
