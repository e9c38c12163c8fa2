/** Moving, copying and deleting many keys, and file drag and drop. Operations are planned first and run as tasks. */
@NullMarked
package io.e3fx.app.keys.operations;

import org.jspecify.annotations.NullMarked;
