/** The Experiments section of a local cluster: runs the launcher's experiments and shows their events. */
@NullMarked
package io.e3fx.app.local.experiments;

import org.jspecify.annotations.NullMarked;
