/** The Clients section, which shows who sends which requests to e3fx members. */
@NullMarked
package io.e3fx.app.cluster.clients;

import org.jspecify.annotations.NullMarked;
