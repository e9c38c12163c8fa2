/**
 * The v3 robustness test. {@code RobustnessIT} injects faults while clients record a {@code History}; {@code Checker}, which does
 * no I/O, compares it with the guarantees in docs/members.md.
 */
package io.e3fx.launcher.robustness;
