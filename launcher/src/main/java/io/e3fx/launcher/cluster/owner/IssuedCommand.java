package io.e3fx.launcher.cluster.owner;

import java.time.Instant;

/** A command and the time at which its execution began, which precedes all of its effects. */
public record IssuedCommand(ClusterCommand command, Instant at) {}
