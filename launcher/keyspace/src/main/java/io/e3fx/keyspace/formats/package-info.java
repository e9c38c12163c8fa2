/** The file formats of import and export. */
@NullMarked
package io.e3fx.keyspace.formats;

import org.jspecify.annotations.NullMarked;
