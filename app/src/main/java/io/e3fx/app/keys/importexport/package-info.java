/** Import and export of keys, and comparison of a directory with a file or another directory. */
@NullMarked
package io.e3fx.app.keys.importexport;

import org.jspecify.annotations.NullMarked;
