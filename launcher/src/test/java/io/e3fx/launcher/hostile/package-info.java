/** Tests real members with hostile input: fuzzed requests, and cross-site requests from web pages. */
@NullMarked
package io.e3fx.launcher.hostile;

import org.jspecify.annotations.NullMarked;
