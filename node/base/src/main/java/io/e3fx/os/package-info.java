/** The operating system, and how it passes arguments to this process and to child processes. */
@NullMarked
package io.e3fx.os;

import org.jspecify.annotations.NullMarked;
