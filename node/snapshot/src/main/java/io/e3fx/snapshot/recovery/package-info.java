/**
 * The messages between a command or the app, and the process that recovers a data directory. Both come from the same
 * installation, so the messages are serialized Java objects.
 */
@NullMarked
package io.e3fx.snapshot.recovery;

import org.jspecify.annotations.NullMarked;
