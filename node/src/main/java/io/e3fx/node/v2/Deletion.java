package io.e3fx.node.v2;

/** What an unconditional delete may remove. Each constant also allows what the earlier constants allow. */
public enum Deletion {
    FILE,
    EMPTY_DIRECTORY,
    RECURSIVE
}
