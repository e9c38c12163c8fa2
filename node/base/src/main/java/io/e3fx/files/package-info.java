/** Reading files that users supply, and writing files atomically. */
@NullMarked
package io.e3fx.files;

import org.jspecify.annotations.NullMarked;
