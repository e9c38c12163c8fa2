package io.e3fx.launcher.cluster.owner;

import java.time.Instant;

/** A command and the time at which it began to execute. All of the command's effects happen after that time. */
public record IssuedCommand(ClusterCommand command, Instant at) {}
