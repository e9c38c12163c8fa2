/** Fault injection for peer traffic, client traffic and the wall clock. Performs no I/O apart from reading clocks. */
@NullMarked
package io.e3fx.node.faults;

import org.jspecify.annotations.NullMarked;
