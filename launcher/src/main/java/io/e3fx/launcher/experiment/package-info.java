/**
 * Failure experiments on a local cluster: check that it is healthy, inject a fault, measure, heal. Results are typed events; the
 * command line and the app supply the text.
 */
@NullMarked
package io.e3fx.launcher.experiment;

import org.jspecify.annotations.NullMarked;
