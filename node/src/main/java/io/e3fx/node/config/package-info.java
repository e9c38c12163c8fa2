/**
 * Turns flags, environment variables and a configuration file into an immutable {@link io.e3fx.node.config.NodeConfig}.
 * No other package reads these sources. The only I/O is reading the file. Every error is a {@link
 * io.e3fx.node.config.ConfigException} with a message and an exit status.
 *
 * <p>{@link io.e3fx.node.config.Flags} is the table of all flags. Each source ({@link io.e3fx.node.config.CommandLine},
 * {@link io.e3fx.node.config.Environment}, {@link io.e3fx.node.config.ConfigFile}) validates values with the flag's
 * {@link io.e3fx.node.config.FlagType} and stores them in {@link io.e3fx.node.config.FlagValues}. The remaining code
 * does not depend on the source.
 */
@NullMarked
package io.e3fx.node.config;

import org.jspecify.annotations.NullMarked;
