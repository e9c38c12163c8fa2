/** Keeps what a tab has read of its keys current. Start at {@link io.e3fx.app.keys.live.LiveReads}. */
@NullMarked
package io.e3fx.app.keys.live;

import org.jspecify.annotations.NullMarked;
