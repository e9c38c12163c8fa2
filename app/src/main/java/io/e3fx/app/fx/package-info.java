/**
 * JavaFX support that depends on no feature: background work with results delivered once per pulse, and shared
 * controls.
 */
@NullMarked
package io.e3fx.app.fx;

import org.jspecify.annotations.NullMarked;
