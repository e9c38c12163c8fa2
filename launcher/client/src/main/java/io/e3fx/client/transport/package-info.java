/** The endpoints, network channels, threads and time that a client runs on; tests replace them. */
@NullMarked
package io.e3fx.client.transport;

import org.jspecify.annotations.NullMarked;
