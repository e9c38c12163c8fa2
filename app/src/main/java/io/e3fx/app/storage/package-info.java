/** The Storage page: what fills the database of a cluster or a snapshot. */
@NullMarked
package io.e3fx.app.storage;

import org.jspecify.annotations.NullMarked;
