/**
 * What fills a v3 database: bytes and keys by prefix, the largest and the most rewritten keys, and the space against the quota.
 * Results are values; the command line and the app supply the text.
 */
@NullMarked
package io.e3fx.launcher.usage;

import org.jspecify.annotations.NullMarked;
