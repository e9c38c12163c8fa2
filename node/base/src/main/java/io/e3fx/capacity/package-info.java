/** The rules for a member's capacity, which the members apply and the launcher predicts. */
@NullMarked
package io.e3fx.capacity;

import org.jspecify.annotations.NullMarked;
