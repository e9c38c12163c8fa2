/**
 * A member's data directory: its lock, its identity and other durably written files. Within this module, it depends
 * only on the value types in {@code cluster}.
 */
@NullMarked
package io.e3fx.node.storage;

import org.jspecify.annotations.NullMarked;
