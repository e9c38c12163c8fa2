/** An open cluster or snapshot, as features see it. Neither this package nor its subpackages use JavaFX. */
@NullMarked
package io.e3fx.app.session;

import org.jspecify.annotations.NullMarked;
