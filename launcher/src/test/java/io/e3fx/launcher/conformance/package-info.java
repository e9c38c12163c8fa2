/**
 * Replays recorded exchanges with etcd and compares the responses. The recordings are in the resource directory {@code
 * conformance}.
 */
package io.e3fx.launcher.conformance;
