package io.e3fx.node.stats;

/** The recent message and byte rates in one direction. Both are 0 when idle. */
public record Traffic(double messagesPerSecond, double bytesPerSecond) {
    public static final Traffic NONE = new Traffic(0, 0);
}
