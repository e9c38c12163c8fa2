/** Plans and runs move, copy, import, restore and delete. */
@NullMarked
package io.e3fx.keyspace.plan;

import org.jspecify.annotations.NullMarked;
