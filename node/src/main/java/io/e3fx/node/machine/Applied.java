package io.e3fx.node.machine;

/** This member's state, with the index and term of the last applied log entry. */
public record Applied(State state, long raftIndex, long raftTerm) {}
