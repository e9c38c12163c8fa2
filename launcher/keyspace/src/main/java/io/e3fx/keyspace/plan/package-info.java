/** Plans and runs move, copy, import, restore, delete and TTL changes. */
@NullMarked
package io.e3fx.keyspace.plan;

import org.jspecify.annotations.NullMarked;
