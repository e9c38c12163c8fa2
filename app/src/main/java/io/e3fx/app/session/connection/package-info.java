/** The settings of a connection, the clients opened with them, and the texts for their failures. */
@NullMarked
package io.e3fx.app.session.connection;

import org.jspecify.annotations.NullMarked;
