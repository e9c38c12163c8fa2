/** Controls, dialogs and texts that all features share, and the delivery of background results to the FX thread. */
@NullMarked
package io.e3fx.app.ui;

import org.jspecify.annotations.NullMarked;
