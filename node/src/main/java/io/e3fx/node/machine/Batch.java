package io.e3fx.node.machine;

import java.util.List;

/**
 * The commands that one member proposes as a single log entry (group commit).
 *
 * @param origin the proposing member and its incarnation
 * @param sequence increases with each batch from the origin, so that a duplicate is applied only once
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
