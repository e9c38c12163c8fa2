/** Creating, starting and stopping local clusters. */
@NullMarked
package io.e3fx.app.local;

import org.jspecify.annotations.NullMarked;
