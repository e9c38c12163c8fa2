/** Formats requests as curl, etcdctl and HTTPie commands, and parses curl commands. */
@NullMarked
package io.e3fx.app.copyas;

import org.jspecify.annotations.NullMarked;
