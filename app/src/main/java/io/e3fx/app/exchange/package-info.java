/** Import and export of keys, and comparison of a directory with a file or another directory. */
@NullMarked
package io.e3fx.app.exchange;

import org.jspecify.annotations.NullMarked;
