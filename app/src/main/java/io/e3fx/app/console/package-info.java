/** The log of requests that the app sends to a cluster, with copy and replay, and a runner for typed commands. */
@NullMarked
package io.e3fx.app.console;

import org.jspecify.annotations.NullMarked;
