package io.e3fx.node.machine;

import java.util.List;

/**
 * The commands that one member puts into the log together: its group commit.
 *
 * @param origin the member, in this life of its process
 * @param sequence rises with each batch of the origin, so that a repeated batch is applied once
 * @param commands at least one
 */
public record Batch(Origin origin, long sequence, List<Command<?>> commands) {
    public Batch {
        commands = List.copyOf(commands);
        if (commands.isEmpty()) {
            throw new IllegalArgumentException("a batch requires at least one command");
        }
    }
}
