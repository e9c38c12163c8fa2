/** Generates shell completion scripts; see {@link io.e3fx.launcher.cli.completion.Completion}. Performs no I/O. */
@NullMarked
package io.e3fx.launcher.cli.completion;

import org.jspecify.annotations.NullMarked;
