/**
 * Analyzes the space usage of a v3 database: bytes and keys by prefix, the largest and the most rewritten keys, and
 * quota usage. Results are plain data, which the command line and the app format.
 */
@NullMarked
package io.e3fx.launcher.usage;

import org.jspecify.annotations.NullMarked;
