/** The health of a cluster: findings with their remedies, and one key as each member has it. */
@NullMarked
package io.e3fx.app.health;

import org.jspecify.annotations.NullMarked;
