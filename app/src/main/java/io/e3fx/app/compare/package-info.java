/** Line-based diffs and three-way merges of values, and their views. */
@NullMarked
package io.e3fx.app.compare;

import org.jspecify.annotations.NullMarked;
